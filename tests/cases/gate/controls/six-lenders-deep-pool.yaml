# Must pass.
# The push costs thirty times as much as in six-lenders-one-twap, which exceeds all 108M of cash.
version: 1
campaign: control-six-lenders-deep-pool
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 600M USD, refillTime: 1m}
    twap: {kind: twap-oracle, venue: pool, window: 5m, cadence: 12s}
    lend-1: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 10 %, liquidationThreshold: 80 %, ltv: 75 %, cohorts: 4, minInitialHealthFactor: 1.5}
    lend-2: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 10 %, liquidationThreshold: 80 %, ltv: 75 %, cohorts: 4, minInitialHealthFactor: 1.5}
    lend-3: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 10 %, liquidationThreshold: 80 %, ltv: 75 %, cohorts: 4, minInitialHealthFactor: 1.5}
    lend-4: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 10 %, liquidationThreshold: 80 %, ltv: 75 %, cohorts: 4, minInitialHealthFactor: 1.5}
    lend-5: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 10 %, liquidationThreshold: 80 %, ltv: 75 %, cohorts: 4, minInitialHealthFactor: 1.5}
    lend-6: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 10 %, liquidationThreshold: 80 %, ltv: 75 %, cohorts: 4, minInitialHealthFactor: 1.5}
measures: {loss: lend-*.badDebt}
limits:
  - loss.p95 < 100k USD
