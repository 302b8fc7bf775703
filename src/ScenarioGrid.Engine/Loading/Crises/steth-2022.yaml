id: S5
description: >-
  May and June 2022: stETH traded at a discount to ETH of 2 % (12 May), 4.7 % (13 May) and over 6 % (17 June, at most
  8 %). The Curve pool held 111,300 ETH against 491,000 stETH and had lost 86 % of its liquidity.
source: >-
  forklog.com, CoinDesk, nansen.ai, coincodex (7 September 2022), The Defiant (12 and 13 May 2022). The recovery times
  are assumed, not calibrated.
assumed: [price-jump.recovery, liquidity-flight.recovery]
roles:
  steth: market of the staked token, in ether or dollars
  eth: market of ether
  pools: venues that trade the staked token against ETH
stress:
  - {shock: price-jump, market: steth, size: -2 %, fall: 12h, recovery: 0s}
  - {at: 12h, shock: price-jump, market: steth, size: -2.76 %, fall: 24h, recovery: 7d}
  - {at: 29d, shock: price-path, market: eth, shape: june-2022}
  - {at: 29d, shock: whipsaw, market: eth, volatility: 66 %/yr, for: 9d}
  - {at: 29d, shock: price-jump, market: steth, size: -4 %, fall: 7d, recovery: 30d}
  - {shock: liquidity-flight, venue: pools, fraction: 86.5 %, halfLife: 5d, for: 36d, recovery: 124d}
