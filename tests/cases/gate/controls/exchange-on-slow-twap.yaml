# Waiting out the rate limit makes the push more expensive, not cheaper.
version: 1
campaign: exchange-on-slow-twap
seed: 1
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 20B USD}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s, maxHourlyChange: 5 %}
    perps: {kind: perpetual-margin, oracle: twap, router: pool, openInterest: 50M USD, cohorts: 4}
limits: [perps.badDebt.p95 < 100k USD]
