# Must pass. A pure cut of a cap lowers the risk, although existing loans breach the limit.
version: 1
campaign: control-cap-cut
seed: 1
paths: 24
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 60 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, refillTime: 1m}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 80 %, policy: passive,
      cohorts: 8}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 0s}
limits: [lending.badDebt.p75 < 600k USD]
current: {lending.borrowCap: 200M USD}
presets:
  proposal: {lending.borrowCap: 70M USD}
