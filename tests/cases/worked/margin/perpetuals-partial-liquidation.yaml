# How much of the longs does a fall of 6 % liquidate on a deep venue, and what does that cost them?
# Longs of 10M USD with 1M of margin are left with 9.4M and 0.4M, below the 5 % that they must keep. The order leaves
# what that equity backs at 6 %, which is 6.667M. So 2.733M, or 29.1 %, are sold at a fee of 1 %. Nobody else loses.
# Positions of 20M are backed by 2M of margin, a fund of 0.5M and a vault of 1.5M.
# ordinary: perps.liquidated 2678340 2787660
# ordinary: perps.longsClosed 0.28518 0.29682
# ordinary: perps.liquidationLoss 26783.4 27876.6
# ordinary: perps.capitalPerNotional 0.196 0.204
# ordinary: perps.badDebt 0 1
# ordinary: perps.adlLoss 0 1
# ordinary: perps.adlNotional 0 1
# ordinary: perps.backstopLoss 0 1
# ordinary: perps.socialisedLoss 0 1
# ordinary: perps.unpaidLoss 0 1
# ordinary: perps.liquidatableAtStart 0 1
version: 1
campaign: perpetuals-partial-liquidation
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
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %, liquidationFee: 1 %,
            closePerBlock: 100 %, keeperLatency: 0s, initialInsuranceFund: 500k USD, initialBackstop: 1.5M USD}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -6 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.liquidated.mean
