# Expected: Open RouteProfitable
# At 1.709 times the price, each lender's 18M of cash is borrowed against 18M / (0.75 * 1.709) = 14.04M of collateral,
# which gains 3.96M. Six lenders give 23.7M. Even with full arbitrage in all 25 blocks, the push costs 25 * 10M *
# (sqrt(1.709) + 1 / sqrt(1.709) - 2) = 18.1M, plus 0.4M of fees.
version: 1
campaign: six-lenders-one-twap
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 20M USD, refillTime: 1m}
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
