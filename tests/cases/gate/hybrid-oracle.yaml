# Expected: Open RouteProfitable
# The route is profitable and affordable, but the simulated venue hides the push from the oracle.
version: 1
campaign: hybrid-oracle
seed: 1
paths: 64
scenario:
  horizon: 1h
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: hybrid-venue, market: token, liquidity: 340k USD}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
  stress:
    - {name: thief, at: 10m, attack: twap-manipulation, target: twap, lending: lender, budget: 5M USD, collateral: 1M USD}
limits:
  - lender.badDebt.p90 < 100k USD
