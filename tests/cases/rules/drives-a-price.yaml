# The rule would cancel the crash that the screen names.
version: 1
campaign: drives-a-price
paths: 80
scenario:
  horizon: 3h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 100M USD, cohorts: 8}
    r:
      kind: rule
      every: 1m
      floor: 1900 USD
      start: {shift: 0}
      step: {shift: "max(shift + ln(floor / eth.price), 0)"}
      drives: {eth.logShift: shift}
  stress:
    - {name: crash, at: 20m, shock: price-jump, market: eth, size: -35 %, fall: 40m}
limits:
  - lending.badDebt.p95 < 2M USD
