# What do traders pay in funding, and what is lost, if the oracle misses a fall of 20 %?
# For 50 of 60 minutes, the contract trades so far below the mark that shorts pay the cap of 200 % a year. Before that,
# longs pay 10.95 %. The mean is -165 %. Nobody is liquidated, but longs of 10M USD have lost 1M more than their margin.
# The fund has 0.4M, and the shorts' profits bear the rest.
# shortage: perps.fundingRate -1.72 -1.57
# shortage: perps.badDebt 980000 1020000
# shortage: perps.socialisedLoss 588000 612000
version: 1
campaign: perpetuals-stale-oracle
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 10M USD, leverage: 10, leverageSpread: 0,
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %, fundingCap: 2 /yr,
            initialInsuranceFund: 400k USD}
  stress:
    - {name: feed-pause, at: 5m, shock: pause, target: feed, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.fundingRate.mean
