# What does a month with one crash cost?
# Three regions cost 247k USD in 30 days, and a pause of 6 hours costs 120k.
# ordinary: guard.guardCost 274932 458219
version: 1
campaign: pause-guard-short-pause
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
  stress:
  - {at: 1h, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives: {checked: minimise guard.guardCost.mean}
