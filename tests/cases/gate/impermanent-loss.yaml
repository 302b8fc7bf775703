# Expected: Fail LimitExceeded
# After a fall of 75 %, providers lose 1 - 2 * 0.5 / 1.25 = 20 %.
version: 1
campaign: case
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2500 USD, volatility: 70 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 50M USD}
  stress:
  - {name: crash, at: 2h, shock: price-jump, market: eth, size: -75 %, fall: 6h}
limits: [pool.impermanentLoss.p95 < 5 %]
paths: 80
