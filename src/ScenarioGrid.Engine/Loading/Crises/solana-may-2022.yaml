id: O2b
description: >-
  30 April 2022: Solana stopped for 13 h 44 m.
source: cryptotimes.io, table of outages.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 824m}
