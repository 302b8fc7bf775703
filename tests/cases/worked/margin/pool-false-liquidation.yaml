# What does a trader lose if a false price liquidates it?
# The oracle reads 15 % too high, which wipes out a short of 4M USD. At the market price, it still had its margin of
# 0.4M.
# shortage: perps.liquidationLoss 392000 408000
version: 1
campaign: pool-false-liquidation
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    perps: {kind: pool-perpetuals, oracle: feed, positions: {file: long-skew.csv}, tradeFee: 0 %, borrowFee: 0 /yr,
            informedVolume: 0 USD/d}
  stress:
    - {at: 10m, shock: oracle-error, oracle: feed, size: 15 %, for: 10m}
objectives:
  answer: minimise perps.liquidationLoss.mean
