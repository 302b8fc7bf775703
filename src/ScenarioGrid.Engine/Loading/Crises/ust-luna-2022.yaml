id: S3
about: >-
  7 to 13 May 2022: UST went from 0.9857 (8 May) to about 0.6 (10 May) and 0.2998 (11 May); LUNA from over 80 USD to
  0.69 in five days and under 0.01 after; ETH fell 42 %, BTC 33 %. Anchor lost 16 % of 14bn USD in two days; 250M USD of
  UST liquidity left Curve before sales of 85M and 350M USD.
source: >-
  Hourly closes of Gemini and Bitfinex; ViaBTC, DefiLlama wiki and press of May 2022 for UST, LUNA, Anchor and Curve.
  The hours within the days, the share of the liquidity that left and the weight of the correlation are own assumptions,
  the swings of BTC are by its worst hour.
roles:
  eth: market of ether
  btc: market of bitcoin
  ust: market of the coin that loses its peg
  luna: market of the token that backs it
  pools: venues of the coin
stress:
  - {shock: price-path, market: eth, shape: luna-2022}
  - {shock: price-path, market: btc, shape: luna-2022, asset: btc}
  - {shock: whipsaw, market: eth, volatility: 67 %/yr, for: 6d}
  - {shock: whipsaw, market: btc, volatility: 40 %/yr, for: 6d}
  - {shock: correlation, market: eth, weight: 50 %, for: 6d}
  - {shock: correlation, market: btc, weight: 50 %, for: 6d}
  - {at: 12h, shock: price-jump, market: ust, size: -1.43 %, fall: 12h, recovery: 0s}
  - {at: 36h, shock: price-jump, market: ust, size: -39.1 %, fall: 42h, recovery: 0s}
  - {at: 84h, shock: price-jump, market: ust, size: -50.06 %, fall: 24h, recovery: 0s}
  - {at: 24h, shock: price-jump, market: luna, size: -99.14 %, fall: 4d, recovery: 0s}
  - {at: 120h, shock: price-jump, market: luna, size: -98.6 %, fall: 24h, recovery: 0s}
  - {at: 6h, shock: liquidity-flight, venue: pools, fraction: 60 %, halfLife: 6h}
