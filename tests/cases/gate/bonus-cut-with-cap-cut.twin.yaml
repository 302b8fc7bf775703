# Expected: Open HoldsOnlyWhile
# The proposal only lowers the bonus, which breaches the limit in a
# thinner pool.
version: 1
campaign: bonus-cut-with-cap-cut
seed: 1
paths: 24
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 10 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, refillTime: 1m}
    feed: {kind: push-feed, market: eth}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, liquidationThreshold: 80 %, policy: passive,
      cohorts: 8}
  stress:
  - {name: crash, at: 30m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 0s}
limits: [lending.badDebt.p75 < 600k USD]
assumptions:
  pool.liquidity: [80M USD]
current: {lending.liquidationBonus: 5 %}
presets:
  proposal: {lending.liquidationBonus: 2 %}
