# What do the providers of a small pool lose if the oracle misses a fall of 50 %?
# A pool of 1M USD backs shorts of 600k, which arbitrageurs open at the old price. They gain 300k.
# shortage: perps.latencyArbitrageLoss 294000 306000
# shortage: perps.providerLoss 0.294 0.306
version: 1
campaign: pool-stale-oracle-small-pool
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    perps: {kind: pool-perpetuals, oracle: feed, pool: 1M USD, reserveFactor: 60 %, volume: 0 USD/d, tradeFee: 0 %}
  stress:
    - {name: feed-pause, at: 5m, shock: pause, target: feed, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.latencyArbitrageLoss.mean
