# Expected: Open RouteProfitable
# The feed counts as stale ten minutes after each update, and a thin pool then gives the price.
version: 1
campaign: fallback-of-a-slow-feed
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 20 %/yr}
    deep: {kind: aggregator-venue, market: eth, depthAt2Percent: 200M USD}
    thin: {kind: constant-product-venue, market: eth, liquidity: 200k USD}
    ema: {kind: ema-oracle, venue: thin, halfLife: 1m}
    feed: {kind: push-feed, market: eth, heartbeat: 24h, deviation: 2 %}
    med: {kind: composite-oracle, sources: [feed, ema], market: eth, rule: fallback, freezeAge: 10m}
    lender: {kind: cdp-lending, oracle: med, router: deep, debt: 5M USD, initialUtilisation: 10 %,
             liquidationThreshold: 80 %, liquidationBonus: 2 %, cohorts: 4, minInitialHealthFactor: 2}
limits:
  - lender.badDebt.p95 < 1M USD
