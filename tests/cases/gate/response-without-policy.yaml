# Expected: Rejected CONTRADICTION
# Borrowers are passive by default, so the stated share would be ignored.
version: 1
campaign: response-without-policy
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: venue, debt: 100M USD, cohorts: 8, responsiveShare: 50 %}
  stress:
  - {name: crash, at: 10m, shock: price-jump, market: eth, size: -5 %, fall: 0s}
limits: [lending.badDebt.p95 < 500k USD]
paths: 80
