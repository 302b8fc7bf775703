# What becomes liquidatable at once if ether's maintenance margin rises to 14 %, even while the venue is down?
# An account with 10M USD of ether and 5M of bitcoin then needs 1.4M + 0.25M, and has 1.5M. All its 15M count. At 12 %,
# it needs 1.45M and is safe.
# shortage: strict.liquidatableAtStart 14700000 15300000
# ordinary: mild.liquidatableAtStart 0 1
version: 1
campaign: perpetuals-raised-margin
paths: 8
scenario:
  horizon: 10m
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    btc: {kind: gbm-market, spot: 50000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-venue: {kind: aggregator-venue, market: btc, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    strict: {kind: perpetual-margin, positions: {file: cross-accounts.csv, assets: two-markets.csv},
             oracles: {ETH: feed, BTC: btc-feed}, routers: {ETH: venue, BTC: btc-venue},
             assets: {ETH: {initialMargin: 20 %, maintenanceMargin: 14 %}}}
    mild: {kind: perpetual-margin, positions: {file: cross-accounts.csv, assets: two-markets.csv}, oracles: {ETH: feed,
           BTC: btc-feed}, routers: {ETH: venue, BTC: btc-venue}, assets: {ETH: {initialMargin: 20 %,
           maintenanceMargin: 12 %}}}
  stress:
    - {name: venue-pause, at: 0s, shock: pause, target: venue, for: 1d}
objectives:
  answer: minimise strict.liquidatableAtStart.mean
