# How much service is lost if 90 % of a venue's depth leaves at the very start?
# It keeps a fifth of the 50 % that it needs, so 8 of 10 hours are lost.
# shortage: service.lost 28000 29500
version: 1
campaign: service-thin-from-the-start
paths: 8
scenario:
  horizon: 10h
  tick: 30m
  stressTick: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    service: {kind: service-level, parts: [pool]}
  stress:
    - {at: 0s, shock: liquidity-flight, venue: pool, fraction: 90 %, halfLife: 0s, recovery: 0s}
objectives:
  answer: minimise service.lost.mean
