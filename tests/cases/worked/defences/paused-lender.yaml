# How much service is lost if the lender is paused for 12 hours?
# No user can borrow, repay or withdraw in that time, so 12 hours are lost.
# shortage: service.lost 42900 43500
version: 1
campaign: paused-lender
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0, nodeAvailability: 100 %}
    pool: {kind: constant-product-venue, market: eth, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    lender: {kind: cdp-lending, oracle: feed, router: pool, cohorts: 8}
    service: {kind: service-level, parts: [lender, pool, feed]}
  stress:
    - {at: 2h, shock: pause, target: lender, for: 12h}
limits: [service.lost.mean < 1h]
