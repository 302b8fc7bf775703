# Expected: Open RouteProfitable
# The loan takes 2.8M USD, of which the fund pays 50k.
version: 1
campaign: insured-manipulation
seed: 1
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
    fund: {kind: insurance-fund, covered: [lender], capital: 50k USD}
limits: [fund.unpaid.p95 < 100k USD]
