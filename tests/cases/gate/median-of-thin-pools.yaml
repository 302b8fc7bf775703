# Expected: Open RouteProfitable
# Two of three pools of 200k USD decide the price for 45M of cash.
version: 1
campaign: median-of-thin-pools
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 10m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    deep: {kind: aggregator-venue, market: eth, depthAt2Percent: 200M USD}
    p1: {kind: constant-product-venue, market: eth, liquidity: 200k USD}
    t1: {kind: twap-oracle, venue: p1, window: 1m, cadence: 12s}
    p2: {kind: constant-product-venue, market: eth, liquidity: 200k USD}
    t2: {kind: twap-oracle, venue: p2, window: 1m, cadence: 12s}
    p3: {kind: constant-product-venue, market: eth, liquidity: 200k USD}
    t3: {kind: twap-oracle, venue: p3, window: 1m, cadence: 12s}
    med: {kind: composite-oracle, sources: [t1, t2, t3], market: eth, rule: median}
    lender: {kind: cdp-lending, oracle: med, router: deep, debt: 5M USD, initialUtilisation: 10 %,
             liquidationThreshold: 80 %, liquidationBonus: 2 %, cohorts: 4, minInitialHealthFactor: 2}
limits:
  - lender.badDebt.p95 < 1M USD
