# Expected: Fail LimitExceeded
# Ten routers share the depth of one pool, so their lenders lose as much as one lender with all the
# loans.
version: 1
campaign: ten-routers-one-venue
seed: 1
paths: 16
scenario:
  horizon: 3h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 10 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, refillTime: 1m}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: r-lending, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending1: {kind: cdp-lending, oracle: feed, router: r-lending1, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending2: {kind: cdp-lending, oracle: feed, router: r-lending2, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending3: {kind: cdp-lending, oracle: feed, router: r-lending3, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending4: {kind: cdp-lending, oracle: feed, router: r-lending4, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending5: {kind: cdp-lending, oracle: feed, router: r-lending5, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending6: {kind: cdp-lending, oracle: feed, router: r-lending6, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending7: {kind: cdp-lending, oracle: feed, router: r-lending7, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending8: {kind: cdp-lending, oracle: feed, router: r-lending8, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    lending9: {kind: cdp-lending, oracle: feed, router: r-lending9, debt: 6M USD, liquidationThreshold: 80 %,
      policy: passive, cohorts: 8, keeperCapital: 5M USD}
    r-lending: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending1: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending2: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending3: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending4: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending5: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending6: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending7: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending8: {kind: optimal-router, market: eth, venues: [pool]}
    r-lending9: {kind: optimal-router, market: eth, venues: [pool]}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 0s}
limits: [loss.p50 < 2.5M USD]
measures: {loss: lending*.badDebt}
