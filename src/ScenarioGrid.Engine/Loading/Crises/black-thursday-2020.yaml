id: S1
description: >-
  11 to 13 March 2020: ETH fell 57 % and BTC 50 % from high to low within two days (47 % and 44.5 % within one day). The
  average gas price rose about sixfold, from 12.9 to 77.9 and 84.8 gwei. Transactions of keepers with fixed gas prices
  were not included, so 36 % of Maker's auctions were won by bids near 0. Four addresses obtained 8.32M USD (62,890 ETH)
  of collateral for nothing, leaving a deficit of 5.67M DAI (6.65M in later estimates). DAI rose to 1.10 USD.
source: >-
  Hourly closes of Gemini (ETH) and Bitfinex (BTC); gas from Etherscan; Glassnode; "Black Thursday for MakerDAO"
  (whiterabbit); forum.makerdao.com 1433, 7180, 7628. Order-book depth was not published, so the loss of 57 % is taken
  from the FTX collapse of 2022. The timing of the rise of DAI and the correlation weight are assumed, not calibrated.
  The volatility of BTC is derived from its worst hour.
assumed: [price-jump.fall, price-jump.recovery, correlation.weight, liquidity-flight.recovery]
roles:
  eth: market of ether
  btc: market of bitcoin
  dai: market of DAI
  chain: Ethereum
  venues: venues that trade ETH
stress:
  - {shock: price-path, market: eth, shape: black-thursday-2020}
  - {shock: price-path, market: btc, shape: black-thursday-2020, asset: btc}
  - {shock: whipsaw, market: eth, volatility: 404 %/yr, for: 2d}
  - {shock: whipsaw, market: btc, volatility: 310 %/yr, for: 2d}
  - {shock: correlation, market: eth, weight: 50 %, for: 2d}
  - {shock: correlation, market: btc, weight: 50 %, for: 2d}
  - {shock: price-jump, market: dai, size: +10 %, fall: 1d, recovery: 2d}
  - {shock: gas-demand, chain: chain, multiple: 2.45, for: 2d}
  - {shock: liquidity-flight, venue: venues, fraction: 57 %, halfLife: 4h, recovery: 124d}
