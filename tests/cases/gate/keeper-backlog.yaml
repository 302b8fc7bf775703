# Expected: Open HorizonTooShort
# Keepers with little capital go on liquidating long after the crash.
version: 1
campaign: keeper-backlog
paths: 16
scenario:
  horizon: 20m
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, refillTime: 1m}
    exit: {kind: optimal-router, market: eth, venues: [pool]}
    lending: {kind: cdp-lending, oracle: feed, router: exit, debt: 60M USD, borrowCap: 62M USD, keeperCapital: 100k USD,
      liquidationThreshold: 80 %, policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
  stress:
    - {name: crash, at: 4m, shock: price-jump, market: eth, size: -35 %, fall: 5m, recovery: 0s}
limits:
  - lending.liquidated.p50 < 22M USD
