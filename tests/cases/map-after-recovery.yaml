# The fall of 18 % is safe. In one of 35 %, bad debt peaks at 6.5M USD and then disappears.
version: 1
campaign: map-after-recovery
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    feed: {kind: push-feed, market: eth, heartbeat: 24h, deviation: 50 %}
    lending: {kind: cdp-lending, oracle: feed, router: venue, debt: 100M USD, cohorts: 8, policy: passive}
  stress:
  - {name: crash, at: 10m, shock: price-jump, market: eth, size: -18 %, fall: 0s, recovery: 10m}
limits: [lending.badDebt.p95 < 500k USD]
paths: 80
