version: 1
campaign: gap
paths: 80
extraPaths: 0
exhaustive: true
scenario:
  horizon: 4m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    surface: {kind: volatility-surface, market: eth, fallResponse: 0 /yr, skew: 0, curvature: 0}
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, discount: 0 %,
               positions: {file: accounts.csv, quotes: quotes.csv}, initialInsuranceFund: 100k USD, tradersAdapt: true,
               perpetualAddOn: 1.5 %}
  stress:
    - {name: gap, at: 1m, shock: price-jump, market: eth, size: -25 %, fall: 0s}
current: {exchange.priceRange: 18 %}
presets:
  proposal: {exchange.priceRange: 6 %}
objectives:
  loss: minimise exchange.badDebt.mean
limits:
  - exchange.socialisedLoss.p95 < 100k USD
