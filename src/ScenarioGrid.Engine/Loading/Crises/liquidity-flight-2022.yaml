id: L1
about: >-
  What makers and providers of liquidity do in a crisis, without the fall of the price: depth 57 % lower within hours
  (Kraken, November 2022; Binance 25 %, Coinbase 18 %) and 40 % lower three months later, pools 86.5 % smaller over
  weeks (Curve ETH/stETH, June 2022).
source: The Block 188845 (Kaiko), The Defiant, nansen.ai.
roles:
  books: venues of market makers
  pools: venues of liquidity providers
stress:
  - {shock: liquidity-flight, venue: books, fraction: 57 %, halfLife: 12h, for: 3d, recovery: 124d}
  - {shock: liquidity-flight, venue: pools, fraction: 86.5 %, halfLife: 5d, for: 36d, recovery: 0s}
