# What margin do the three accounts need if the price range is only 6 %?
# A separate implementation of Derive's 33 scenarios gives 4,167,800 USD.
# shortage: exchange.requiredMargin 4167382 4168218
version: 1
campaign: accounts-narrow-range
paths: 8
scenario:
  horizon: 4m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    surface: {kind: volatility-surface, market: eth, fallResponse: 0 /yr, skew: 0, curvature: 0}
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, discount: 0 %,
               positions: {file: option-accounts.csv, quotes: option-quotes.csv}, perpetualAddOn: 1.5 %,
               initialInsuranceFund: 100M USD, priceRange: 6 %}
  stress:
    - {at: 1m, shock: price-jump, market: eth, size: -5 %, fall: 0s}
objectives:
  answer: minimise exchange.badDebt.mean
