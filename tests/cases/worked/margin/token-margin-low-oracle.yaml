# Who loses if the oracle values the collateral 90 % too low while ether falls by 4 %?
# The longs owe 0.4M USD, and their tokens count as 0.1M. They would be healthy at the true price, so their 9.6M are
# closed falsely. Their tokens fetch the true 1.25M, which repays the debt. The shorts' tokens and profit make 0.5M,
# above the 0.48M that they need.
# ordinary: perps.falseLiquidations 9500000 9700000
# ordinary: perps.collateralSold 1240000 1255000
# ordinary: perps.badDebt 0 0
# ordinary: perps.adlNotional 0 0
version: 1
campaign: token-margin-low-oracle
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
    - {at: 2m, shock: oracle-error, oracle: token-feed, size: -90 %, for: 1h}
    - {at: 2m, shock: price-jump, market: eth, size: -4 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
