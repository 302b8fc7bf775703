# Expected: Open HorizonTooShort
# The rate limit only slows the push, and the hold that pays is longer than the horizon.
version: 1
campaign: hold-outlasts-horizon
paths: 16
scenario:
  horizon: 30m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100k USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 5m, maxHourlyChange: 20 %}
    lending: {kind: cdp-lending, oracle: twap, router: pool, debt: 10M USD, initialUtilisation: 30 %,
      liquidationThreshold: 80 %, policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
  stress:
    - {name: thief, at: 1m, attack: twap-manipulation, target: twap, lending: lending, budget: 50M USD,
        collateral: 10M USD}
limits:
  - thief.victimLoss.p50 < 1M USD
