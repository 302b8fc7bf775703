# A lender with a stale oracle that is insolvent until the price recovers. Only the peaks breach the limits.
# Its cap is full, because anyone could otherwise borrow against the stale price.
# Weaker: lending.initialBadDebt=500k USD
version: 1
campaign: lenders-recovery
paths: 16
scenario:
  horizon: 90m
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth, heartbeat: 24h, deviation: 90 %}
    pool: {kind: constant-product-venue, market: eth, liquidity: 4B USD}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 60M USD, borrowCap: 60M USD, liquidationBonus: 5 %,
      policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
  stress:
    - {name: crash, at: 4m, shock: price-jump, market: eth, size: -60 %, fall: 20m, recovery: 5m}
limits:
  - lending.badDebt.p50 < 600k USD
  - lending.shortfallShare.p50 < 1 %
