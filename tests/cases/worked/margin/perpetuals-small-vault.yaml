# Do traders lose by deleveraging, with a fund of 5M USD and a vault of 10k USD?
# A fall of 20 % costs each of two longs 4M, against margins of 1.5M and 3M. The fund covers the deficit of 3.5M and any
# slippage, so they lose nothing.
# shortage: perps.adlLoss 0 50000
# shortage: perps.insuranceDraw 3450000 3700000
version: 1
campaign: perpetuals-small-vault
paths: 8
scenario:
  horizon: 90m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeNoise: 0, nodeBias: 0, nodeAvailability: 100 %}
    pool: {kind: constant-product-venue, market: eth, liquidity: 40M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    perps: {kind: perpetual-margin, positions: {file: two-bankrupt-longs.csv}, oracle: feed, router: pool,
            fundingInterest: 0 %/yr, initialInsuranceFund: 5M USD, initialBackstop: 10k USD}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s}
objectives:
  answer: minimise perps.adlLoss.mean
