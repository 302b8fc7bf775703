# One stale price takes 1.55M USD from each of two lenders, and the limit allows for both.
version: 1
campaign: one-band-within-total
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
  - total.p95 < 4M USD
  - feed.pricedLoss < 3.9M USD
