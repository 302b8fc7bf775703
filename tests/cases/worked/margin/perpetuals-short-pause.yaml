# What does a pause cost traders if the price falls by 6 % and then by another 1 % before it ends?
# Longs worth 9.4M USD wait. At the reopening they are worth 9.306M and have 0.306M of equity. At 6 %, that backs 5.1M.
# So 4.206M, or 45.2 %, are sold at a fee of 1 %.
# shortage: perps.lateLiquidations 9212000 9588000
# shortage: perps.liquidated 4121880 4290120
# shortage: perps.longsClosed 0.44296 0.46104
# shortage: perps.liquidationLoss 41218.8 42901.2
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
