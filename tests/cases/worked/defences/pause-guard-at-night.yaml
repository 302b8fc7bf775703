# What does a day cost in which the price halves at 02:00, while the only guardians sleep?
# They start work at 08:00 and pause an hour later. The remaining 15 h cost 20k USD each, and the region costs 3k.
# shortage: guard.guardCost 296000 310000
version: 1
campaign: pause-guard-at-night
paths: 8
scenario:
  horizon: 24h
  tick: 15m
  stressTick: 15m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth}
    guard: {kind: pause-guard, market: eth, targets: pool, regions: 1, reaction: 1h, hold: 2d, priceHalfLife: 1d,
            regionCost: 3k USD/d, pauseCost: 20k USD/h}
  stress:
    - {at: 2h, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise guard.guardCost.mean
