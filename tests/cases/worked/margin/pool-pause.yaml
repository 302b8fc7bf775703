# How much of the demand does a pause of six hours in a day turn away?
# Demand is steady and far below the caps, so a quarter of it is rejected.
# shortage: perps.rejectedShare 0.245 0.255
version: 1
campaign: pool-pause
paths: 8
scenario:
  horizon: 1d
  tick: 30m
  stressTick: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    perps: {kind: pool-perpetuals, oracle: feed, minuteBurst: 0}
  stress:
    - {name: perps-pause, at: 3h, shock: pause, target: perps, for: 6h}
objectives:
  answer: minimise perps.rejectedShare.mean
