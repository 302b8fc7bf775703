id: S6
description: >-
  5 to 11 November 2022: ETH fell 36 % and BTC 27 % from high to low in five days. SOL fell 60 % in the week and FTT
  90 %. Customers withdrew 6bn USD in 72 hours before withdrawals were halted on 8 November. Depth within 2 % of the
  price fell by 57 % (Kraken), 25 % (Binance) and 18 % (Coinbase), and BTC depth was still 40 % lower three months
  later.
source: >-
  Hourly closes of Gemini and Bitfinex; The Block 188845 (Kaiko); forklog and cointime.ai. SOL and FTT are each modelled
  as a single fall. The correlation weight is assumed, not calibrated. The volatility of BTC is derived from its worst
  hour.
assumed: [correlation.weight]
roles:
  eth: market of ether
  btc: market of bitcoin
  sol: market of SOL
  ftt: market of the exchange's own token
  venues: venues whose market makers withdraw
stress:
  - {shock: price-path, market: eth, shape: ftx-2022}
  - {shock: price-path, market: btc, shape: ftx-2022, asset: btc}
  - {shock: whipsaw, market: eth, volatility: 68 %/yr, for: 5d}
  - {shock: whipsaw, market: btc, volatility: 50 %/yr, for: 5d}
  - {shock: correlation, market: eth, weight: 50 %, for: 5d}
  - {shock: correlation, market: btc, weight: 50 %, for: 5d}
  - {shock: price-jump, market: sol, size: -60 %, fall: 4d, recovery: 0s}
  - {at: 1d, shock: price-jump, market: ftt, size: -90 %, fall: 3d, recovery: 0s}
  - {at: 2d, shock: liquidity-flight, venue: venues, fraction: 57 %, halfLife: 12h, recovery: 124d}
