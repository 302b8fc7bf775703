# What do providers lose if the price gaps up by 30 %, beyond the margin of the shorts?
# A long of 10M USD gains 3M. A short of 4M loses 1.2M, but has only 0.4M to pay. The pool of 20M loses 2.6M, or 13 %,
# whether or not it is paused.
# shortage: running.providerLoss 0.1274 0.1326
# shortage: paused.providerLoss 0.1274 0.1326
version: 1
campaign: pool-squeeze
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    running: {kind: pool-perpetuals, oracle: feed, positions: {file: long-skew.csv}, tradeFee: 0 %, borrowFee: 0 /yr,
              informedVolume: 0 USD/d, pool: 20M USD}
    paused: {kind: pool-perpetuals, oracle: feed, positions: {file: long-skew.csv}, tradeFee: 0 %, borrowFee: 0 /yr,
             informedVolume: 0 USD/d, pool: 20M USD}
  stress:
    - {name: paused-pause, at: 5m, shock: pause, target: paused, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: +30 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise running.providerLoss.mean
