# What does a thief with 25M tokens that are worth 0.80 take from an exchange that holds only 9M USD?
# At 0.90 each, 10M tokens take all of it. They are worth 8M, so 1M is lost.
# shortage: perps.attackBorrowed 8950000 9050000
# shortage: perps.badDebt 980000 1020000
version: 1
campaign: token-margin-thief-empties-the-exchange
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
      openInterest: 9M USD}
  stress:
    - {at: 10m, shock: key-compromise, target: bridge}
    - {name: theft, at: 10m, attack: stolen-funds-sale, target: bridge, market: token, venue: pool, pace: 0 USD/s}
objectives:
  answer: minimise perps.badDebt.mean
