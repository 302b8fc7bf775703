# What do traders pay to liquidators if the price falls by 6 % during a pause?
# Longs of 99M USD have posted 10 %. They are left with 93.06M, and 3.96M of equity against a maintenance margin of
# 6.05M. Liquidators take the share x at a tenth of its margin, until the rest has 115 % of its own: 3.96M - 0.605M x =
# 6.956M (1 - x). So x is 47.2 %, or 43.9M, and the discount is 285k. Options add at most 2M and 15k.
# shortage: exchange.liquidationLoss 275000 300000
# shortage: exchange.liquidated 43000000 46000000
version: 1
campaign: portfolio-liquidation-discount
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    surface: {kind: volatility-surface, market: eth, fallResponse: 0 /yr}
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
               bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, riskInterval: 1m, optionShare: 1 %,
               buffer: 0 %}
  stress:
    - {name: exchange-pause, at: 5m, shock: pause, target: exchange, for: 15m}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -6 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise exchange.liquidationLoss.mean
