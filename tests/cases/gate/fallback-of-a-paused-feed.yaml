# Expected: Open RouteProfitable
# The feed is paused for longer than the oracle trusts its price, and a thin pool then gives the price.
version: 1
campaign: fallback-of-a-paused-feed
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
    - {at: 10m, shock: pause, target: feed, for: 1h}
limits:
  - lender.badDebt.p95 < 1M USD
