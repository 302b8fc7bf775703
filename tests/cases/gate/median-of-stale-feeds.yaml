# Expected: Open RouteProfitable
# All three sources stand still while the market falls by 5 %, and so does their median.
version: 1
campaign: median-of-stale-feeds
paths: 128
scenario:
  horizon: 6h
  tick: 5m
  instances:
    tok: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    pool: {kind: aggregator-venue, market: tok, depthAt2Percent: 200M USD}
    a: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 5 %}
    b: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 5 %}
    c: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 5 %}
    med: {kind: composite-oracle, sources: [a, b, c], market: tok, rule: median}
    lending: {kind: cdp-lending, rules: morpho-blue, oracle: med, router: pool, debt: 100M USD, initialUtilisation: 50 %, liquidationThreshold: 96.5 %, cohorts: 8, minInitialHealthFactor: 1.2}
limits:
  - lending.badDebt.p95 < 100k USD
