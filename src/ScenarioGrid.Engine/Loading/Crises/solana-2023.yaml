id: O2e
description: >-
  25 February 2023: Solana stopped for 18 h 50 m.
source: cryptotimes.io, table of outages.
roles:
  chain: chain or sequencer that stops
stress:
  - {shock: chain-halt, chain: chain, for: 1130m}
