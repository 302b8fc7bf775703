id: O2c
description: >-
  1 June 2022: Solana stopped for 4 h 10 m.
source: cryptotimes.io, table of outages.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 250m}
