# Expected: Open RouteProfitable
# The amount is not estimated, but 7k USD moves the price of 50M USD of positions by 35 %.
version: 1
campaign: exchange-on-thin-twap
seed: 1
paths: 80
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    perps: {kind: perpetual-margin, oracle: twap, router: pool, openInterest: 50M USD, cohorts: 4}
limits: [perps.badDebt.p95 < 100k USD]
