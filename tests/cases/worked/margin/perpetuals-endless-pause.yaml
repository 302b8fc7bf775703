# Who bears the loss if the exchange is paused before a fall of 20 % and does not reopen?
# A long of 5,000 tokens, now worth 8M USD, lacks 1M and cannot be closed. The fund has 0.4M. The short sold at 1,650
# USD, so at 1,600 USD it has only 0.25M of profit to give up. That leaves 0.35M unpaid.
# shortage: perps.badDebt 980000 1020000
# shortage: perps.insuranceDraw 392000 408000
# shortage: perps.socialisedLoss 245000 255000
# shortage: perps.unpaidLoss 343000 357000
# shortage: perps.lateLiquidations 7840000 8160000
# shortage: perps.liquidated 0 1
# shortage: perps.lossRate 0.098 0.102
version: 1
campaign: perpetuals-endless-pause
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, positions: {file: early-short.csv},
            initialMargin: 10 %, maintenanceFraction: 50 %, initialInsuranceFund: 400k USD}
  stress:
    - {name: perps-pause, at: 5m, shock: pause, target: perps, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
