# Expected: Open RouteProfitable
# The stated band has no route. The listed one of 5 % exceeds the margin of 3.5 %, and gives away 1.55M USD.
version: 1
campaign: band-under-assumption
paths: 128
scenario:
  horizon: 6h
  tick: 5m
  instances:
    tok: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    pool: {kind: aggregator-venue, market: tok, depthAt2Percent: 200M USD}
    feed: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 0.5 %}
    lending: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, initialUtilisation: 50 %, liquidationThreshold: 96.5 %, cohorts: 8, minInitialHealthFactor: 1.2}
assumptions: {feed.deviation: [5 %]}
limits:
  - lending.badDebt.p95 < 100k USD
