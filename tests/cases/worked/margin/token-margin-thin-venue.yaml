# What is lost if the collateral's only pool is as small as the tokens that must be sold?
# Ether falls by 10 %, so the longs are closed and owe 1M USD. Their 1.25M tokens double the pool's tokens, and so take
# half of its 1.25M dollars. The other 375k are bad debt.
# shortage: perps.collateralSold 615000 635000
# shortage: perps.badDebt 365000 385000
version: 1
campaign: token-margin-thin-venue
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
    pool: {kind: constant-product-venue, market: token, liquidity: 2.5M USD, fee: 0 %, turnover: 0 /yr,
      arbitrage: false, liquiditySpeed: 0 /yr}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, collateralOracle: token-feed, collateralRouter: pool,
      openInterest: 10M USD, cohorts: 2, leverage: 10, leverageSpread: 0, collateralShare: 100 %,
      collateralHaircut: 20 %, initialMargin: 10 %, maintenanceFraction: 50 %, closePerBlock: 100 %,
      restoredMargin: 100, liquidationFee: 0 %, liquidationGas: 0 gas, fundingCap: 0 /yr, collateralMaxSlippage: 99 %}
  stress:
    - {at: 2m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise perps.badDebt.mean
