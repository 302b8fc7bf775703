# Expected: Open RouteProfitable
# A token that costs 0.80 is valued at 1.00, so that anyone can borrow more against it than it costs.
version: 1
campaign: fixed-price-above-market
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 2h
  tick: 5m
  stressTick: 5m
  instances:
    tok: {kind: gbm-market, spot: 0.8 USD, volatility: 5 %/yr}
    pool: {kind: aggregator-venue, market: tok, depthAt2Percent: 200M USD}
    fix: {kind: fixed-price-oracle, market: tok, price: 1 USD}
    lender: {kind: cdp-lending, oracle: fix, router: pool, debt: 5M USD, initialUtilisation: 10 %,
             liquidationThreshold: 93 %, liquidationBonus: 2 %, cohorts: 4, minInitialHealthFactor: 2}
limits:
  - lender.badDebt.p95 < 1M USD
