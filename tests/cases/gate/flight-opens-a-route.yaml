# Expected: Open RouteProfitable
# From the first hour on, the pool holds 10M USD. A push of its TWAP then costs 19.5M and takes 43M.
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
    pool: {kind: constant-product-venue, market: eth, liquidity: 1B USD, arbitrageTiming: next-tick}
    l: {kind: cdp-lending, oracle: feed, router: pool, debt: 20M USD, initialUtilisation: 20 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {at: 1h, shock: liquidity-flight, venue: pool, fraction: 99 %, halfLife: 0s}
limits:
  - l.badDebt.p95 < 500k USD
