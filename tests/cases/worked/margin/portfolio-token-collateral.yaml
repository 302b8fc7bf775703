# What do market makers lose in a fall of 20 % if half of their collateral is in the token?
# They hold 101 times their margin, so their positions move their equity by about 1 % at most. The collateral loses
# 10 %, whether or not the exchange is paused. Nobody is liquidated.
# ordinary: running.makersLoss 0.088 0.112
# ordinary: running.makersClosed 0 0
# shortage: paused.makersLoss 0.088 0.112
version: 1
campaign: portfolio-token-collateral
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    surface: {kind: volatility-surface, market: eth, fallResponse: 0 /yr}
    running: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
              bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, buffer: 10000 %, tokenCollateral: 50 %}
    paused: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
             bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, buffer: 10000 %, tokenCollateral: 50 %}
  stress:
    - {name: paused-pause, at: 5m, shock: pause, target: paused, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise running.makersLoss.mean
