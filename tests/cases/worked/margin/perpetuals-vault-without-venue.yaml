# What does the backstop vault lose on positions that it cannot sell?
# The venue is down. After a fall of 8 %, the vault takes over longs of 9.2M USD with their 0.2M of equity. A further
# fall of 10 % costs it 0.92M, so it loses 0.72M. That is 7.2 % of the 10M of longs, and is not bad debt.
# shortage: perps.backstopLoss 705600 734400
# shortage: perps.liquidated 9016000 9384000
# shortage: perps.liquidationLoss 196000 204000
# shortage: perps.lossRate 0.07056 0.07344
# shortage: perps.badDebt 0 1
version: 1
campaign: perpetuals-vault-without-venue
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
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %, initialBackstop: 3M USD,
            fundingCap: 0 /yr}
  stress:
    - {name: venue-pause, at: 5m, shock: pause, target: venue, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -8 %, fall: 0s, recovery: 0s}
    - {name: slide, at: 40m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.backstopLoss.mean
