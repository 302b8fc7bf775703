# How much service is lost?
# The only pool is paused for 4 hours.
# ordinary: service.lost 14000 14800
version: 1
campaign: service-lost-in-pause
seed: 1
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    service:
      kind: service-level
      parts: [feed, pool]
  stress:
  - {at: 2h, shock: pause, target: pool, for: 4h}
objectives: {checked: minimise service.lost.mean}
