# Expected: Fail LimitExceeded
# The fund pays its whole 1M USD before and after, but the uninsured loss grows from 3.7M to 46M USD.
version: 1
campaign: inherited-saturated-fund
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: venue, debt: 100M USD, cohorts: 8, policy: passive,
      initialInsuranceFund: 1M USD}
  stress:
  - {name: crash, at: 10m, shock: price-jump, market: eth, size: -27 %, fall: 0s}
limits: [lending.insuranceDraw.p95 < 500k USD, lending.shortfallShare.p95 < 10 %]
paths: 80
current: {lending.borrowCap: 100M USD}
presets:
  proposal: {lending.borrowCap: 1000M USD}
objectives:
  loss: {report: lending.uninsuredLoss.p95}
