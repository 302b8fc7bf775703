# Expected: Fail TacticBreaksLimit
# The budget only pays for the push. 100k USD buy 63k tokens at 2.52 times the price, and those borrow 115k USD.
version: 1
campaign: pledged-push
seed: 1
paths: 64
scenario:
  horizon: 15m
  tick: 12s
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 5 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 340k USD,
           refillTime: 12s, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 12s, cadence: 12s}
    lender: {kind: cdp-lending, oracle: twap, router: pool, debt: 200k USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, cohorts: 4, ltv: 72.5 %}
  stress:
    - {name: thief, at: 10m, attack: twap-manipulation, target: twap, lending: lender, budget: 100k USD,
       collateral: 0 USD}
limits:
  - lender.badDebt.p90 < 100k USD
