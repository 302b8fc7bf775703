# What does deleveraging cost the shorts after a gap of 30 %, with a small fund and a venue that takes almost nothing?
# Longs of 99M USD with 11.9M of collateral lack 17.8M, and are worth 69.3M. A liquidator that cannot hedge asks for
# their whole value too, so the fund's 1M pay for about 1 % of them. The other 68.5M are closed against the shorts,
# which needs no hedge and costs them 17.6M. Options add at most 1M.
# shortage: exchange.adlLoss 17200000 18600000
# shortage: exchange.adlNotional 67130000 69870000
# shortage: exchange.badDebt 18200000 19600000
version: 1
campaign: portfolio-deleveraging-thin-venue
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: constant-product-venue, market: eth, liquidity: 10k USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    surface: {kind: volatility-surface, market: eth, fallResponse: 0 /yr}
    exchange: {kind: portfolio-margin, oracle: feed, router: venue, surface: surface, openInterest: 100M USD, levels: 1,
               bufferSpread: 0, expiries: 1, strikes: 4, marginModel: grid-35, optionShare: 1 %, buffer: 20 %,
               makerInterval: 1d, initialInsuranceFund: 1M USD, shortfall: deleveraged}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise exchange.adlLoss.mean
