id: O1c
about: >-
  15 December 2023: the sequencer of Arbitrum stopped for 78 minutes under a flood of inscriptions.
source: cointelegraph, bitkan.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 78m}
