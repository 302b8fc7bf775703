# The lender's own fund absorbs the loan of 2.8M USD before the insurer sees it.
version: 1
campaign: own-fund-pays-first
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
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4, initialInsuranceFund: 50M USD}
    fund: {kind: insurance-fund, covered: [lender], capital: 50k USD}
limits: [fund.unpaid.p95 < 100k USD, twap.pricedLoss < 3.5M USD]
