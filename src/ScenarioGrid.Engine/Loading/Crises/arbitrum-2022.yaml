id: O1b
about: >-
  9 January 2022: the sequencer of Arbitrum stopped for some seven hours (ten by another count), its backup too; 284
  transactions waited.
source: medium.com/offchainlabs, cointelegraph.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 7h}
