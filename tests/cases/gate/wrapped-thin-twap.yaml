# Expected: Open RouteProfitable
# The lender reads a thin TWAP through an exchange-rate oracle.
version: 1
campaign: wrapped-thin-twap
seed: 1
paths: 64
scenario:
  horizon: 10m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    wrap: {kind: exchange-rate-oracle, market: token, underlying: twap}
    lender: {kind: cdp-lending, oracle: wrap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
limits:
  - lender.badDebt.p90 < 100k USD
