# What do solvent traders pay after a gap of 25 %?
# Longs of 400M USD with 52M of collateral lose 100M. With 2M of discounts and a fund of 10M, 40M remain.
# shortage: exchange.socialisedLoss 36000000 44000000
version: 1
campaign: portfolio-socialised-crash
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 1 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0}
    venue: {kind: constant-product-venue, market: eth, liquidity: 100B USD, turnover: 0 /yr, liquiditySpeed: 0 /yr,
            fee: 0 bps}
    surface: {kind: volatility-surface, market: eth}
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, optionShare: 1 %, bufferSpread: 0,
               initialInsuranceFund: 10M USD}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -25 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise exchange.socialisedLoss.mean
