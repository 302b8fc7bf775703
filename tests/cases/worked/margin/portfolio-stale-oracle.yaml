# Who pays if the oracle misses a gap of 60 % and does not recover?
# Longs of 100M USD with 12M of collateral lack 48M. The fund has 20M, and the shorts have gained enough to bear the
# other 28M. Options and discounts change that by at most 1M.
# shortage: exchange.socialisedLoss 27000000 29000000
version: 1
campaign: portfolio-stale-oracle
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
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
               bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, optionShare: 1 %, buffer: 20 %,
               makerInterval: 1d, initialInsuranceFund: 20M USD}
  stress:
    - {name: feed-pause, at: 5m, shock: pause, target: feed, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -60 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise exchange.socialisedLoss.mean
