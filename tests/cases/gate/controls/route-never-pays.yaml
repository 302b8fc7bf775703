# In a deep pool, the manipulation does not pay at five minutes either.
version: 1
campaign: route-never-pays
paths: 128
scenario:
  horizon: 40m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 100M USD, refillTime: 1m}
    twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 20 %, liquidationThreshold: 75 %,
             cohorts: 4}
assumptions:
  pool.refillTime: [5m]
limits:
  - lender.badDebt.p95 < 200k USD
