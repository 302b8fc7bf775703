# Expected: Fail TacticBreaksLimit
# A run with few paths must not try fewer tactics.
version: 1
campaign: few-paths-full-search
seed: 1
paths: 36
scenario:
  horizon: 20m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: stableswap-venue, amplification: 200, market: token,
           liquidity: 6M USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 1m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
  stress:
    - {name: thief, at: 2m, attack: twap-manipulation, target: twap, lending: lender, budget: 5M USD,
       collateral: 0 USD}
limits:
  - lender.badDebt.p90 < 100k USD
