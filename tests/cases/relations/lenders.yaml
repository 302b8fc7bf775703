# A lender whose keepers sell through a router into a thin pool.
# Weaker: lending.initialBadDebt=1M USD
# Weaker: pool.liquidity=2M USD
version: 1
campaign: lenders
paths: 16
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20M USD, refillTime: 1m}
    exit: {kind: optimal-router, market: eth, venues: [pool]}
    lending: {kind: cdp-lending, oracle: feed, router: exit, debt: 60M USD, borrowCap: 62M USD, keeperCapital: 50M USD,
      liquidationThreshold: 80 %, policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
  stress:
    - {name: crash, at: 4m, shock: price-jump, market: eth, size: -35 %, fall: 1h, recovery: 0s}
limits:
  - lending.badDebt.p50 < 600k USD
  - lending.shortfallShare.p50 < 1 %
