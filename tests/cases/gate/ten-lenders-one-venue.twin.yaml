# Expected: Fail LimitExceeded
# One lender holds all the loans.
version: 1
campaign: ten-lenders-one-venue
seed: 1
paths: 16
scenario:
  horizon: 3h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 10 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, refillTime: 1m}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 80 %, policy: passive,
      cohorts: 8, keeperCapital: 50M USD}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 0s}
limits: [loss.p50 < 2.5M USD]
measures: {loss: lending*.badDebt}
