# Expected: Open RouteProfitable
# One stale price takes 1.55M USD from each of two lenders, against a limit of 2M on their total.
version: 1
campaign: one-band-two-lenders
paths: 128
scenario:
  horizon: 6h
  tick: 5m
  instances:
    tok: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr}
    pool: {kind: aggregator-venue, market: tok, depthAt2Percent: 200M USD}
    feed: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 5 %}
    l1: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, initialUtilisation: 50 %, liquidationThreshold: 96.5 %, cohorts: 8, minInitialHealthFactor: 1.2}
    l2: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, initialUtilisation: 50 %, liquidationThreshold: 96.5 %, cohorts: 8, minInitialHealthFactor: 1.2}
measures: {total: l1.badDebt + l2.badDebt}
limits:
  - total.p95 < 2M USD
