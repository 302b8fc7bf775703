# What does a fall of the collateral by 60 % do to traders whose contracts have not moved?
# Each side has 10M USD of positions, and tokens for 1.25M that count as 1M. They now count as 0.4M, below the 0.5M
# that is needed. Both sides are closed, and their tokens fetch 0.5M each. Nobody owes anything.
# ordinary: perps.liquidated 19600000 20100000
# ordinary: perps.collateralSold 980000 1005000
# ordinary: perps.badDebt 0 0
# ordinary: perps.falseLiquidations 0 0
version: 1
campaign: token-margin-depeg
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
      restoredMargin: 100, liquidationFee: 0 %, liquidationGas: 0 gas, fundingCap: 0 /yr}
  stress:
    - {at: 2m, shock: price-jump, market: token, size: -60 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
