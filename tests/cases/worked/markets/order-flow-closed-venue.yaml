# What do traders pay if their only venue closes at noon and the price then crashes?
# Half of the daily 10M USD is filled, for a fee of 0.3 %, or 15k. Orders that are never filled cost nothing.
# shortage: traders.cost 14000 16000
version: 1
campaign: order-flow-closed-venue
paths: 16
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    router: {kind: optimal-router, venues: [dex]}
    traders: {kind: order-flow, market: eth, router: router, volume: 10M USD/d, volumeElasticity: 0}
  stress:
    - {at: 12h, shock: pause, target: dex, for: 2d}
    - {at: 15h, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise traders.cost.mean
