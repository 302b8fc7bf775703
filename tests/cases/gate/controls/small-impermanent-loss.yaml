# After a fall of 19 %, providers lose 1 - 2 * 0.9 / 1.81 = 0.6 %.
version: 1
campaign: case
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2500 USD, volatility: 70 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 50M USD}
  stress:
  - {name: crash, at: 2h, shock: price-jump, market: eth, size: -19 %, fall: 6h}
limits: [pool.impermanentLoss.p95 < 5 %]
paths: 80
