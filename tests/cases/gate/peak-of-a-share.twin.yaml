# Expected: Open PeakExceedsLimit
# The same loss is limited in USD.
version: 1
campaign: peak-of-a-share
seed: 1
paths: 24
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 10 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 4B USD, refillTime: 1m}
    feed: {kind: push-feed, market: eth, heartbeat: 24h, deviation: 90 %}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 80 %, policy: passive,
      cohorts: 8}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -60 %, fall: 10m, recovery: 5m}
limits: [lending.badDebt.p75 < 600k USD]
