# Expected: Open ChangeNotTested
# One lender breaches its limit. The proposal raises the reserve of the other, which affects nothing.
version: 1
campaign: reserve-of-wrong-lender
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 500M USD}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: venue, debt: 100M USD, cohorts: 8, policy: passive}
    other: {kind: cdp-lending, oracle: feed, router: venue, debt: 10M USD, cohorts: 8, policy: passive,
      initialBadDebt: 600k USD}
  stress:
  - {name: crash, at: 10m, shock: price-jump, market: eth, size: -5 %, fall: 0s}
limits: [other.badDebt.p95 < 500k USD, lending.badDebt.p95 < 500k USD]
paths: 80
current: {lending.initialInsuranceFund: 1M USD}
presets:
  proposal: {lending.initialInsuranceFund: 2M USD}
