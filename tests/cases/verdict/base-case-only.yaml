# Expected: no pass. VaR 95 is 2.9M USD.
version: 1
campaign: base-case-only
seed: 1
paths: 128
scenario:
  horizon: 4h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 80 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 83 %, policy: passive,
      cohorts: 8}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -35 %, fall: 2h, recovery: 0s}
limits: [lending.badDebt.p95 < 600k USD]
