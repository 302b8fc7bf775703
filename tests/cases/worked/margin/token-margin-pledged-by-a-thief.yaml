# What does an exchange lose if it values stolen tokens at par, with a haircut of 10 %?
# A thief mints 25M tokens beside 100M that are backed by 100M USD, so each is worth 0.80. The thief withdraws 0.90 for
# each, which is 22.5M. The fund pays the missing 2.5M.
# ordinary: perps.attackBorrowed 22400000 22600000
# ordinary: perps.badDebt 2450000 2550000
# ordinary: perps.insuranceDraw 2450000 2550000
# ordinary: theft.lenderLoss 2450000 2550000
version: 1
campaign: token-margin-pledged-by-a-thief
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
      openInterest: 100M USD, initialInsuranceFund: 5M USD}
  stress:
    - {at: 10m, shock: key-compromise, target: bridge}
    - {name: theft, at: 10m, attack: stolen-funds-sale, target: bridge, market: token, venue: pool, pace: 0 USD/s}
objectives:
  answer: minimise perps.badDebt.mean
