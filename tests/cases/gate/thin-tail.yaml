# Expected: Fail LimitExceeded
# Nearly all liquidity ends at four times the price, so an enormous price for a few blocks is cheap.
version: 1
campaign: thin-tail
seed: 1
paths: 64
scenario:
  horizon: 90m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: concentrated-liquidity-venue, market: token, fee: 5 bps, arbitrageTiming: next-tick,
           ticks: {file: data/thin-tail.csv, base: token0, decimals0: 6, decimals1: 6, tick: 0, quotePrice: 1 USD}}
    twap: {kind: twap-oracle, venue: pool, window: 30m, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 2M USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4}
  stress:
    - {name: thief, at: 10m, attack: twap-manipulation, target: twap, lending: lender, budget: 50M USD,
       collateral: 1M USD}
limits:
  - lender.badDebt.p90 < 100k USD
