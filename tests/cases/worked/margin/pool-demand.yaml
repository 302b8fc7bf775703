# How much is open at a running exchange, how much does a cap turn away, and what does the pool earn in a day?
# Each side opens 24M USD a day and holds it for half a day, so 12M are open. Opening and closing 48M at 0.1 % earns
# 96k, and lending 24M at 0.1 % a day earns 24k. That is 0.12 % of the pool. A cap of 6M halves all of these.
# ordinary: free.openInterest 11760000 12240000
# ordinary: free.rejectedShare 0 0.001
# ordinary: free.fees 117600 122400
# ordinary: free.providerLoss -0.001224 -0.001176
# shortage: capped.openInterest 5880000 6120000
# shortage: capped.rejectedShare 0.49 0.51
# shortage: capped.fees 58800 61200
version: 1
campaign: pool-demand
paths: 8
scenario:
  horizon: 1d
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    free: {kind: pool-perpetuals, oracle: feed, volume: 48M USD/d, tradeFee: 10 bps, feeTolerance: 100 %,
           borrowFee: 36.5 %/yr, minuteBurst: 0, informedVolume: 0 USD/d}
    capped: {kind: pool-perpetuals, oracle: feed, volume: 48M USD/d, tradeFee: 10 bps, feeTolerance: 100 %,
             borrowFee: 36.5 %/yr, minuteBurst: 0, informedVolume: 0 USD/d, openInterestCap: 6M USD}
objectives:
  answer: minimise free.openInterest.mean
