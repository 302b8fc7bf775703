id: O1c
description: >-
  15 December 2023: the Arbitrum sequencer stopped for 78 minutes during a surge of inscription transactions.
source: cointelegraph, bitkan.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 78m}
