# Expected: Fail LimitExceeded
# An attacker without tokens buys its collateral.
version: 1
campaign: bought-collateral
seed: 1
paths: 64
scenario:
  horizon: 1h
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
  stress:
    - {name: thief, at: 10m, attack: twap-manipulation, target: twap, lending: lender, budget: 5M USD,
       collateral: 0 USD}
limits:
  - lender.badDebt.p90 < 100k USD
