id: O2d
description: >-
  30 September 2022: Solana stopped for 7 h 18 m.
source: cryptotimes.io, table of outages.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 438m}
