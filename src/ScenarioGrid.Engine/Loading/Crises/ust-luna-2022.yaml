id: S3
description: >-
  7 to 13 May 2022: UST fell from 0.9857 (8 May) to about 0.6 (10 May) and 0.2998 (11 May). LUNA fell from over 80 USD
  to 0.69 in five days, and then below 0.01. ETH fell 42 % and BTC 33 %. Anchor lost 16 % of its 14bn USD of deposits in
  two days. 250M USD of UST liquidity was withdrawn from Curve before sales of 85M and 350M USD.
source: >-
  Hourly closes of Gemini and Bitfinex; ViaBTC, DefiLlama wiki and press reports of May 2022 for UST, LUNA, Anchor and
  Curve. The timing within each day, the share of liquidity withdrawn and the correlation weight are assumed, not
  calibrated. The volatility of BTC is derived from its worst hour.
assumed: [liquidity-flight.fraction, correlation.weight, liquidity-flight.recovery]
roles:
  eth: market of ether
  btc: market of bitcoin
  ust: market of the stablecoin that loses its peg
  luna: market of the token that backs the stablecoin
  pools: venues that trade the stablecoin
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
  - {at: 6h, shock: liquidity-flight, venue: pools, fraction: 60 %, halfLife: 6h, recovery: 124d}
