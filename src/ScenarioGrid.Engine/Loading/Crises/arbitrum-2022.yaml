id: O1b
description: >-
  9 January 2022: the Arbitrum sequencer and its backup stopped for about seven hours (ten according to another source),
  delaying 284 transactions.
source: medium.com/offchainlabs, cointelegraph.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 7h}
