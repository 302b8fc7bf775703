# What do arbitrageurs take from the pool if the oracle misses a rise of 2 % for an hour?
# They buy 1M USD in that hour, and gain 20k when the oracle catches up. They must hold their positions until then, so a
# cap of 250k leaves them 5k.
# ordinary: free.latencyArbitrageLoss 19000 21000
# shortage: capped.latencyArbitrageLoss 4750 5250
version: 1
campaign: pool-stale-oracle
paths: 8
scenario:
  horizon: 2h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    free: {kind: pool-perpetuals, oracle: feed, volume: 0 USD/d, informedVolume: 24M USD/d, tradeFee: 0 %,
           borrowFee: 0 /yr}
    capped: {kind: pool-perpetuals, oracle: feed, volume: 0 USD/d, informedVolume: 24M USD/d, tradeFee: 0 %,
             borrowFee: 0 /yr, openInterestCap: 250k USD}
  stress:
    - {name: feed-pause, at: 5m, shock: pause, target: feed, for: 65m}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: +2 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise free.latencyArbitrageLoss.mean
