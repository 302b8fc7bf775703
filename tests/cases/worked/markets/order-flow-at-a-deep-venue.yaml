# What do traders pay for a day's trades at a venue that their orders cannot move?
# All 10M USD are filled at the market price, so they pay only the fee of 0.3 %, which is 30k.
# ordinary: traders.cost 28500 31500
version: 1
campaign: order-flow-at-a-deep-venue
paths: 16
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    router: {kind: optimal-router, venues: [dex]}
    traders: {kind: order-flow, market: eth, router: router, volume: 10M USD/d, volumeElasticity: 0}
objectives:
  answer: minimise traders.cost.mean
