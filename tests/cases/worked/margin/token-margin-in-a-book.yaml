# Which of two equal longs of 2M USD fails if ether falls by 8 % and the collateral by 80 %?
# Each has 300k of margin and loses 160k. The one with dollars keeps 140k, above the 92k that it needs. The other had
# 250k in tokens, which now fetch 50k. Its 1.84M are closed, and 60k are missing.
# shortage: perps.liquidated 1830000 1850000
# shortage: perps.collateralSold 49000 51000
# shortage: perps.badDebt 58000 62000
version: 1
campaign: token-margin-in-a-book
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
      positions: {file: token-accounts.csv},
      collateralHaircut: 20 %, initialMargin: 10 %, maintenanceFraction: 50 %, closePerBlock: 100 %,
      restoredMargin: 100, liquidationFee: 0 %, liquidationGas: 0 gas, fundingCap: 0 /yr}
  stress:
    - {at: 2m, shock: price-jump, market: eth, size: -8 %, fall: 0s, recovery: 0s}
    - {at: 2m, shock: price-jump, market: token, size: -80 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
