id: O1a
description: >-
  14 September 2021: the Arbitrum sequencer stopped for 45 minutes.
source: offchain.medium.com, Offchain Labs.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 45m}
