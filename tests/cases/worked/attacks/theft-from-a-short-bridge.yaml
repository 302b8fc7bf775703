# What do holders lose if a thief mints 25M tokens beside 100M that are backed by only 80M USD?
# The backing of each falls from 0.80 to 0.64, so they lose 16M.
# shortage: theft.holderLoss 15680000 16320000
version: 1
campaign: theft-from-a-short-bridge
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  instances:
    bridge: {kind: multisig-bridge, tvl: 80M USD, initialBacking: 80 %, inflow: 0 USD/s, outflow: 0 USD/s,
      immutable: true, limit: token-bucket, bucketCapacity: 25M USD, bucketRate: 0 USD/s, detectionTime: 365d}
    token: {kind: peg-market, bridge: bridge, supply: 100M token, pegVolatility: 0 %/yr, runSpeed: 0 /yr,
      pegReversion: 0 /yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 100B USD, fee: 0 %, turnover: 0 /yr,
      arbitrage: false, liquiditySpeed: 0 /yr}
  stress:
    - {at: 10m, shock: key-compromise, target: bridge}
    - {name: theft, at: 10m, attack: stolen-funds-sale, target: bridge, market: token, venue: pool,
       pace: 10k USD/s}
objectives:
  answer: minimise theft.holderLoss.mean
