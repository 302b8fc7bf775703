# How much service is lost, and how long does recovery take?
# A venue that is never disturbed loses nothing.
# Two venues pause from 2 h to 5 h and from 4 h to 6 h. The first pauses again from 6.5 h to 7.5 h, before the recovery
# has held for an hour. The system is down for 5 h, and recovers 5.5 h after the start.
# A thin venue keeps 20 % of its depth from 14 h to the end at 24 h, and needs 50 %. It loses 60 % of its service for 10
# h, and has not recovered after those 10 h.
# ordinary: calm.lost 0 0
# ordinary: calm.recoveryTime 0 0
# shortage: both.lost 17500 18500
# shortage: both.degradedTime 17500 18500
# shortage: both.recoveryTime 19300 20300
# shortage: thin.lost 21000 22200
# shortage: thin.isDegraded 1 1
version: 1
campaign: service-through-outages
paths: 8
scenario:
  horizon: 24h
  tick: 15m
  stressTick: 15m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    pool-*: {kind: constant-product-venue, market: eth, liquiditySpeed: 0 /yr, turnover: 0 /yr}
    pool-calm: {}
    pool-a: {}
    pool-b: {}
    pool-thin: {}
    calm: {kind: service-level, parts: [pool-calm]}
    both: {kind: service-level, parts: [pool-a, pool-b], hold: 1h}
    thin: {kind: service-level, parts: [pool-thin], depthNeeded: 50 %}
  stress:
    - {name: first, at: 2h, shock: pause, target: pool-a, for: 3h}
    - {name: second, at: 4h, shock: pause, target: pool-b, for: 2h}
    - {name: third, at: 6.5h, shock: pause, target: pool-a, for: 1h}
    - {at: 14h, shock: liquidity-flight, venue: pool-thin, fraction: 80 %, halfLife: 0s, recovery: 0s}
objectives:
  answer: minimise calm.lost.mean
