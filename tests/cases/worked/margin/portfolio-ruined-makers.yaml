# What do market makers lose in a gap of 80 %?
# They are short options, with margin for a move of 18 %. The gap ruins them.
# shortage: exchange.makersClosed 0.8 1.001
# shortage: exchange.makersLoss 0.8 1.001
version: 1
campaign: portfolio-ruined-makers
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
  stress:
    - {name: gap, at: 1h, shock: price-jump, market: eth, size: -80 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise exchange.makersClosed.mean
