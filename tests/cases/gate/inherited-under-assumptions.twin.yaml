# Expected: Open HoldsOnlyWhile
# At the listed size of the crash, bad debt is 47M USD.
version: 1
campaign: inherited-under-assumptions
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: venue, debt: 100M USD, cohorts: 8, policy: passive,
      initialBadDebt: 0 USD}
  stress:
  - {name: crash, at: 10m, shock: price-jump, market: eth, size: -10 %, fall: 0s}
limits: [lending.badDebt.p95 < 500k USD, lending.shortfallShare.p95 < 10 %]
paths: 80
current: {lending.borrowCap: 100M USD}
presets:
  proposal: {lending.borrowCap: 1000M USD}
assumptions:
  crash.size: [-27 %]
