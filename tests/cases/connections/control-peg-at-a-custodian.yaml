# A solvent custodian has no queue, so only the token's own capacity holds redemptions up.
# mean: w.queue 0 5000000
version: 1
campaign: control-peg-at-a-custodian
paths: 64
scenario:
  horizon: 2d
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market}
    b: {kind: custodian, market: eth, liabilities: 100M USD, misappropriatedShare: 0 %}
    w: {kind: peg-market, supply: 100M token, pegVolatility: 0 %/yr, redemptionCapacity: 2 /d, bridge: b}
  stress:
    - {at: 2h, shock: price-jump, market: w, size: -8 %, recovery: 6h}
limits:
  - w.queue.p95 < 5M token
