# An attacker borrows against collateral that a stale oracle overvalues.
# Weaker: lending.liquidationThreshold=85 %
version: 1
campaign: lenders-stale-price
paths: 16
scenario:
  horizon: 4h
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth, heartbeat: 24h, deviation: 90 %}
    pool: {kind: constant-product-venue, market: eth, liquidity: 4B USD}
    lending: {kind: cdp-lending, oracle: feed, router: pool, debt: 10M USD, initialUtilisation: 30 %,
      liquidationThreshold: 80 %, policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
  stress:
    - {name: crash, at: 6m, shock: price-jump, market: eth, size: -50 %, fall: 15m, recovery: 0s}
    - {name: thief, at: 6m, attack: stale-price-borrow, lending: lending, venue: pool, budget: 10M USD,
        speed: 500 USD/s, for: 3h, fixed: all}
limits:
  - thief.victimLoss.p50 < 1M USD
  - lending.badDebt.p50 < 1M USD
  - feed.pricedLoss < 10B USD
