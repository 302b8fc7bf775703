# What does a month with a long pause cost?
# One region costs 82k USD, and a pause of 20 days costs 9.6M.
# shortage: guard.guardCost 7.26164e+06 1.21027e+07
version: 1
campaign: pause-guard-long-pause
seed: 1
paths: 8
scenario:
  horizon: 30d
  tick: 15m
  stressTick: 15m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    guard:
      kind: pause-guard
      market: eth
      targets: [pool]
      regions: 1
      hold: 20d
  stress:
  - {at: 1h, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives: {checked: minimise guard.guardCost.mean}
