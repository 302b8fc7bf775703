# Who pays if the fund could cover either of two bankrupt accounts, but not both?
# After a gap of 20 %, each of two longs is worth 8M USD and lacks 1M. The fund's 1.5M pay for selling 12M. The other 4M
# are deleveraged, which costs the short 0.5M. Nothing is left to socialise.
# shortage: perps.badDebt 1960000 2040000
# shortage: perps.insuranceDraw 1470000 1530000
# shortage: perps.adlLoss 490000 510000
# shortage: perps.adlNotional 3920000 4080000
# shortage: perps.liquidated 11760000 12240000
# shortage: perps.socialisedLoss 0 5000
version: 1
campaign: perpetuals-two-claimants
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  stressTick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, positions: {file: two-longs.csv}, initialMargin: 10 %,
            maintenanceFraction: 50 %, closePerBlock: 100 %, initialInsuranceFund: 1.5M USD}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
