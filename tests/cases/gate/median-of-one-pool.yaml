# Expected: Open RouteProfitable
# Two of the median's three sources read the same thin pool.
version: 1
campaign: median-of-one-pool
seed: 1
paths: 64
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    feed: {kind: push-feed, market: token}
    spare: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    wrap: {kind: composite-oracle, market: token, sources: [twap, spare, feed]}
    lender: {kind: cdp-lending, oracle: wrap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
limits:
  - lender.badDebt.p90 < 100k USD
