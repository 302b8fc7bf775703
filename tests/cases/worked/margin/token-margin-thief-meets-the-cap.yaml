# What does a cap of 4M USD on the collateral save, if a thief has 25M tokens that are worth 0.80?
# The exchange accepts 4M tokens and pays 3.6M for them. They are worth 3.2M, so 0.4M is lost.
# shortage: perps.attackBorrowed 3580000 3620000
# shortage: perps.badDebt 390000 410000
version: 1
campaign: token-margin-thief-meets-the-cap
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  instances:
    bridge: {kind: multisig-bridge, tvl: 100M USD, inflow: 0 USD/s, outflow: 0 USD/s, immutable: true,
      limit: token-bucket, bucketCapacity: 25M USD, bucketRate: 0 USD/s, detectionTime: 0s}
    token: {kind: peg-market, bridge: bridge, supply: 100M token, pegVolatility: 0 %/yr, runSpeed: 0 /yr,
      pegReversion: 1M /yr}
    pool: {kind: aggregator-venue, market: token, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    par: {kind: fixed-price-oracle, market: token}
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth}
    venue: {kind: aggregator-venue, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: venue, collateralOracle: par, collateralRouter: pool,
      leverage: 2, leverageSpread: 0, cohorts: 2, collateralShare: 0 %, collateralHaircut: 10 %, fundingCap: 0 /yr,
      openInterest: 100M USD, collateralCap: 4M USD}
  stress:
    - {at: 10m, shock: key-compromise, target: bridge}
    - {name: theft, at: 10m, attack: stolen-funds-sale, target: bridge, market: token, venue: pool, pace: 0 USD/s}
objectives:
  answer: minimise perps.badDebt.mean
