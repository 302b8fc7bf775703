id: L1
description: >-
  The withdrawal of market makers and liquidity providers in a crisis, without the price fall. Order-book depth fell
  57 % within hours (Kraken, November 2022; Binance 25 %, Coinbase 18 %) and was still 40 % lower three months later.
  Pool liquidity fell 86.5 % over several weeks (Curve ETH/stETH, June 2022).
source: The Block 188845 (Kaiko), The Defiant, nansen.ai.
roles:
  books: order-book venues
  pools: AMM pools
stress:
  - {shock: liquidity-flight, venue: books, fraction: 57 %, halfLife: 12h, for: 3d, recovery: 124d}
  - {shock: liquidity-flight, venue: pools, fraction: 86.5 %, halfLife: 5d, for: 36d, recovery: 0s}
