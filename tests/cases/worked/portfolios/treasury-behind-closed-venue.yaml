# What are the reserves worth if ether crashes while its venue is closed?
# Ether worth 10M USD falls to 2M, whatever the closed pool last quoted. Three bills of 1M exceed that by 1M.
# shortage: dao.liquidReserves -1010000 -990000
# shortage: dao.isInsolvent 1 1
version: 1
campaign: treasury-behind-closed-venue
paths: 8
scenario:
  horizon: 31d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 30 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: pool, ownRouter: pool, ether: 10M USD, ownTokens: 0 USD, expenses: 100k USD/d,
          paymentInterval: 10d}
  stress:
    - {at: 1d, shock: pause, target: pool, for: 60d}
    - {at: 2d, shock: price-jump, market: eth, size: -80 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise dao.liquidReserves.mean
