# What is deleveraged while the venue is down, if the fund could cover either of two accounts but not both?
# After a gap of 20 %, each of two longs is worth 8M USD and lacks 1M. The fund's 1.5M stand behind 12M, which wait for
# the venue. The other 4M are closed against the short, which needs no venue and costs it 0.5M.
# shortage: perps.adlNotional 3920000 4080000
# shortage: perps.adlLoss 490000 510000
# shortage: perps.insuranceDraw 1470000 1530000
# shortage: perps.lateLiquidations 11760000 12240000
# shortage: perps.socialisedLoss 0 5000
version: 1
campaign: perpetuals-two-claimants-without-venue
paths: 8
scenario:
  horizon: 20m
  tick: 12s
  stressTick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, positions: {file: two-longs.csv}, initialMargin: 10 %,
            maintenanceFraction: 50 %, initialInsuranceFund: 1.5M USD}
  stress:
    - {name: venue-pause, at: 5m, shock: pause, target: venue, for: 1d}
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.adlNotional.mean
