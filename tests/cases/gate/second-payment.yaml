# Expected: Open HorizonTooShort
# The treasury can make the first payment after the crash, but not the second.
version: 1
campaign: portfolios-treasury
paths: 16
scenario:
  horizon: 12d
  tick: 1d
  stressTick: 1d
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    own: {kind: gbm-market, spot: 2 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, liquiditySpeed: 0 /yr}
    own-pool: {kind: constant-product-venue, market: own, liquidity: 100M USD}
    dao: {kind: treasury, router: pool, ownRouter: own-pool, ether: 10M USD, ownTokens: 0 USD, expenses: 10M USD/yr}
  stress:
    - {name: crash, at: 2d, shock: price-jump, market: eth, size: -95 %, fall: 5d, recovery: 0s}
limits:
  - dao.unpaid.p50 < 1M USD
