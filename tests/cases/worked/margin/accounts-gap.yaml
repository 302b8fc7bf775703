# What does a gap of 40 % cost an exchange with a put seller, a hedged call seller and their buyer?
# Black-76 at each quote gives the sellers deficits of 1.54M USD together. The buyer's profit does not offset them.
# shortage: exchange.badDebt 1520941 1551670
version: 1
campaign: accounts-gap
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
               initialInsuranceFund: 100M USD}
  stress:
    - {at: 1m, shock: price-jump, market: eth, size: -40 %, fall: 0s}
objectives:
  answer: minimise exchange.badDebt.mean
