# Expected: Open RouteProfitable
# The manipulation costs more than it takes at a refill of one minute, but pays at five, which the file lists as
# plausible.
version: 1
campaign: route-pays-under-assumption
paths: 128
scenario:
  horizon: 40m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 2M USD, refillTime: 1m}
    twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 20 %, liquidationThreshold: 75 %,
             cohorts: 4}
assumptions:
  pool.refillTime: [5m]
limits:
  - lender.badDebt.p95 < 200k USD
