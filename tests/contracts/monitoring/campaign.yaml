version: 1
campaign: live
description: Does the registered lender get through a fast fall of 30 % in a thin market?
seed: 1
paths: 64
scenario:
  horizon: 2h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 50k USD}
    lending: {from: aave, oracles: {ETH: feed}, routers: {ETH: venue}, policy: passive}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -30 %, fall: 30m, recovery: 0s}
sweep:
  lending.assets.WETH.thresholdCut: [0 %, 5 %]
current: {lending.assets.WETH.thresholdCut: 0 %}
objectives:
  loss: minimise lending.badDebt.mean
limits:
  - lending.badDebt.p90 < 100k USD
