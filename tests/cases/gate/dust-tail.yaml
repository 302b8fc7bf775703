# Expected: Fail LimitExceeded
# This is emptied-pool with 2 USD of full-range liquidity.
version: 1
campaign: dust-tail
seed: 1
paths: 64
scenario:
  horizon: 1h
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: concentrated-liquidity-venue, market: token, fee: 5 bps, arbitrageTiming: next-tick,
           ticks: {file: data/dust-tail.csv, base: token0, decimals0: 6, decimals1: 6, tick: 0, quotePrice: 1 USD}}
    twap: {kind: twap-oracle, venue: pool, window: 10m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
  stress:
    - {name: thief, at: 10m, attack: twap-manipulation, target: twap, lending: lender, budget: 5M USD,
       collateral: 1M USD}
limits:
  - lender.badDebt.p90 < 100k USD
