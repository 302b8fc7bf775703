# What does a pause cost traders if the price falls by 6 % and then by another 1 % before it ends?
# Longs worth 9.4M USD wait. At the reopening they are worth 9.306M and have 0.306M of equity. They sell x at a fee of
# 1 % to restore 6 %: 0.306M - 0.01 x = 0.06 (9.306M - x), so x = 5.047M, or 54.2 %.
# shortage: perps.lateLiquidations 9212000 9588000
# shortage: perps.liquidated 4946060 5147940
# shortage: perps.longsClosed 0.53116 0.55284
# shortage: perps.liquidationLoss 49460.6 51479.4
version: 1
campaign: perpetuals-short-pause
paths: 8
scenario:
  horizon: 1h
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 10M USD, leverage: 10, leverageSpread: 0,
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %, liquidationFee: 1 %,
            closePerBlock: 100 %, keeperLatency: 0s}
  stress:
    - {name: perps-pause, at: 5m, shock: pause, target: perps, for: 30m}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -6 %, fall: 0s, recovery: 0s}
    - {name: slide, at: 20m, shock: price-jump, market: eth, size: -1 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.lateLiquidations.mean
