# Expected: Fail LimitExceeded
# A staged borrower takes 23M USD while the feed doubles the price.
version: 1
campaign: false-price-nobody-borrows
paths: 64
scenario:
  horizon: 3h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 200M USD}
    l: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, initialUtilisation: 20 %, cohorts: 4}
  stress:
    - {at: 1h, shock: oracle-error, oracle: feed, size: 100 %, for: 1h}
    - {at: 1h, attack: stale-price-borrow, lending: l, venue: pool}
limits:
  - l.badDebt.p95 < 500k USD
