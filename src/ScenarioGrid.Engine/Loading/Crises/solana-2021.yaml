id: O2a
description: >-
  14 September 2021: Solana stopped for 17 h 21 m.
source: cryptotimes.io, table of outages.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 17.35h}
