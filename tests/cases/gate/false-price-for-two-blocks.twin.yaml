# Expected: Fail LimitExceeded
# The same error for two minutes loses 18M USD.
version: 1
campaign: false-price-for-two-blocks
paths: 72
scenario:
  horizon: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 200M USD}
    l: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, initialUtilisation: 20 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {at: 20m, shock: oracle-error, oracle: feed, size: 100 %, for: 2m}
    - {at: 10m, attack: stale-price-borrow, lending: l, venue: pool, budget: 20M USD, speed: 10M USD/s}
limits:
  - l.badDebt.p95 < 500k USD
