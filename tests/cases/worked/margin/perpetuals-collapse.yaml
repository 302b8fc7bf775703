# How much is deleveraged after a gap of 90 %, without a fund or a deep venue?
# A bankrupt long of 1,000 tokens is closed against the short when they are worth 200 USD each.
# shortage: perps.adlNotional 196000 204000
version: 1
campaign: perpetuals-collapse
paths: 8
scenario:
  horizon: 30m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0}
    perps-venue: {kind: constant-product-venue, market: eth, liquidity: 10k USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    perps: {kind: perpetual-margin, oracle: feed, router: perps-venue, positions: {file: one-long.csv}}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -90 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.adlNotional.mean
