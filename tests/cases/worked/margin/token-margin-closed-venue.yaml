# Who pays if the collateral halves while its venue is closed?
# Ether falls by 9 %, so the longs are closed and owe 900k USD. Their tokens are worth 1.25M then, but 625k when the
# venue reopens. The fund pays 100k of the missing 275k, and the profitable shorts bear 175k.
# shortage: perps.collateralSold 615000 630000
# shortage: perps.badDebt 270000 280000
# shortage: perps.insuranceDraw 99000 101000
# shortage: perps.socialisedLoss 170000 180000
version: 1
campaign: token-margin-closed-venue
paths: 8
scenario:
  horizon: 20m
  tick: 12s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    token-feed: {kind: push-feed, market: token, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    pool: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, collateralOracle: token-feed, collateralRouter: pool,
      openInterest: 10M USD, cohorts: 2, leverage: 10, leverageSpread: 0, collateralShare: 100 %,
      collateralHaircut: 20 %, initialMargin: 10 %, maintenanceFraction: 50 %, closePerBlock: 100 %,
      restoredMargin: 100, liquidationFee: 0 %, liquidationGas: 0 gas, fundingCap: 0 /yr, initialInsuranceFund: 100k USD}
  stress:
    - {at: 1m, shock: pause, target: pool, for: 10m}
    - {at: 2m, shock: price-jump, market: eth, size: -9 %, fall: 0s, recovery: 0s}
    - {at: 6m, shock: price-jump, market: token, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
