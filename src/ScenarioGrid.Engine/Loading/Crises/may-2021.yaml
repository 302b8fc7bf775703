id: S2
description: >-
  18 and 19 May 2021: ETH fell 45 % and BTC 35 % from high to low within a day. The daily average gas price rose from 88
  to 299 gwei and was back at 127 a day later. Liquidations totalled 377M USD on 19 May (Aave 170M, Compound 147M, Maker
  60M) and 1.17bn USD over the whole decline.
source: >-
  Hourly closes of Gemini (ETH) and Bitfinex (BTC); gas from Etherscan; Cointelegraph Consulting and Covalent, "tsunami
  of liquidations". The correlation weight is assumed, not calibrated. The volatility of BTC is derived from its worst
  hour.
assumed: [correlation.weight]
roles:
  eth: market of ether
  btc: market of bitcoin
  chain: Ethereum
stress:
  - {shock: price-path, market: eth, shape: may-2021}
  - {shock: price-path, market: btc, shape: may-2021, asset: btc}
  - {shock: whipsaw, market: eth, volatility: 220 %/yr, for: 32h}
  - {shock: whipsaw, market: btc, volatility: 160 %/yr, for: 32h}
  - {shock: correlation, market: eth, weight: 50 %, for: 32h}
  - {shock: correlation, market: btc, weight: 50 %, for: 32h}
  - {shock: gas-demand, chain: chain, multiple: 1.84, for: 24h}
