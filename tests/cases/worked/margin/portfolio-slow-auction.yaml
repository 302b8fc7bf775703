# How much of the bankrupt market makers' book do slow liquidators take over?
# Makers have sold options with margin for a move of 5 %, and a gap of 60 % takes all their equity. The exchange reopens
# 30 minutes before the price recovers. A takeover needs an hour on average, so 1 - exp(-0.5) = 39 % are gone for
# nothing. The makers have not traded, so the rest regains its equity.
# shortage: exchange.makersClosed 0.36 0.43
# shortage: exchange.makersLoss 0.36 0.43
version: 1
campaign: portfolio-slow-auction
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
               bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, priceRange: 5 %, auctionTime: 1h,
               makerInterval: 1d, riskInterval: 1m, initialInsuranceFund: 100M USD}
  stress:
    - {name: exchange-pause, at: 5m, shock: pause, target: exchange, for: 15m}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -60 %, fall: 0s, recovery: 0s}
    - {name: rebound, at: 50m, shock: price-jump, market: eth, size: +150 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise exchange.makersClosed.mean
