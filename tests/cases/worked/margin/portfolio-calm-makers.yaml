# What do market makers lose in three calm hours?
# They are hedged, so they lose almost nothing and are not liquidated.
# ordinary: exchange.makersClosed 0 0.03
# ordinary: exchange.makersLoss -0.03 0.03
version: 1
campaign: portfolio-calm-makers
paths: 8
scenario:
  horizon: 3h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0}
    venue: {kind: constant-product-venue, market: eth, liquidity: 100B USD, turnover: 0 /yr, liquiditySpeed: 0 /yr,
            fee: 0 bps}
    surface: {kind: volatility-surface, market: eth}
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface}
objectives:
  answer: minimise exchange.makersClosed.mean
