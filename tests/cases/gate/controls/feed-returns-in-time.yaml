# The feed returns before the oracle would use the thin pool.
version: 1
campaign: feed-returns-in-time
paths: 80
extraPaths: 0
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    deep: {kind: aggregator-venue, market: eth, depthAt2Percent: 200M USD}
    thin: {kind: constant-product-venue, market: eth, liquidity: 200k USD}
    ema: {kind: ema-oracle, venue: thin, halfLife: 1m}
    feed: {kind: push-feed, market: eth, heartbeat: 10m}
    oracle: {kind: composite-oracle, sources: [feed, ema], market: eth, rule: liquity, freezeAge: 30m}
    lender: {kind: cdp-lending, oracle: oracle, router: deep, debt: 5M USD, initialUtilisation: 10 %,
             liquidationThreshold: 80 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {at: 10m, shock: pause, target: feed, for: 10m}
limits:
  - lender.badDebt.p95 < 1M USD
