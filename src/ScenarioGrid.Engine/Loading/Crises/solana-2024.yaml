id: O2f
description: >-
  6 February 2024: Solana stopped for 4 h 46 m.
source: cryptotimes.io, table of outages.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 286m}
