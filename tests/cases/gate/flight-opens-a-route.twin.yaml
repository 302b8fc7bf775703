# Expected: Open RouteProfitable
# The pool holds 10M USD from the start.
version: 1
campaign: flight-opens-a-route
paths: 64
scenario:
  horizon: 3h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: twap-oracle, venue: pool, window: 10m}
    pool: {kind: constant-product-venue, market: eth, liquidity: 10M USD, arbitrageTiming: next-tick}
    l: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, initialUtilisation: 20 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -1 %}
limits:
  - l.badDebt.p95 < 500k USD
