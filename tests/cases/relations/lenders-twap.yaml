# An attacker raises the average price of a thin pool, and borrows against it.
# Weaker: twap.window=2m
version: 1
campaign: lenders-twap
paths: 16
scenario:
  horizon: 30m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: eth, liquidity: 1M USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, venue: pool, window: 5m}
    lending: {kind: cdp-lending, oracle: twap, router: pool, debt: 10M USD, initialUtilisation: 30 %,
      liquidationThreshold: 80 %, policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
  stress:
    - {name: thief, at: 1m, attack: twap-manipulation, target: twap, lending: lending, budget: 50M USD,
        collateral: 10M USD, targetMultiple: 2, holdTime: 5m, regime: open-market, rational: false, fixed: all}
limits:
  - thief.victimLoss.p50 < 1M USD
  - lending.badDebt.p50 < 1M USD
