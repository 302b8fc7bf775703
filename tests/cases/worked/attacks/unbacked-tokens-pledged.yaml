# Who pays for an unnoticed theft if a lender accepts all the tokens?
# A thief mints 25M tokens beside 100M that are backed by 100M USD, and could have withdrawn 25M USD instead.
# Each token is then worth 0.80. The lender pays 0.90 for each, and loses 2.5M. Holders bear the other 22.5M.
# ordinary: theft.holderLoss 22050000 22950000
# ordinary: theft.lenderLoss 2450000 2550000
# ordinary: theft.victimLoss 24500000 25500000
version: 1
campaign: unbacked-tokens-pledged
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  instances:
    bridge: {kind: multisig-bridge, tvl: 100M USD, inflow: 0 USD/s, outflow: 0 USD/s, immutable: true,
      limit: token-bucket, bucketCapacity: 25M USD, bucketRate: 0 USD/s, detectionTime: 365d}
    token: {kind: peg-market, bridge: bridge, supply: 100M token, pegVolatility: 0 %/yr, runSpeed: 0 /yr,
      pegReversion: 0 /yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 100B USD, fee: 0 %, turnover: 0 /yr,
      arbitrage: false, liquiditySpeed: 0 /yr}
    par: {kind: fixed-price-oracle, market: token}
    aave: {kind: cdp-lending, oracle: par, router: pool, policy: passive, debt: 50M USD, initialUtilisation: 50 %,
      liquidationThreshold: 93 %, ltv: 90 %, cohorts: 4}
  stress:
    - {at: 10m, shock: key-compromise, target: bridge}
    - {name: theft, at: 10m, attack: stolen-funds-sale, target: bridge, market: token, venue: pool,
       pace: 0 USD/s}
objectives:
  answer: minimise theft.holderLoss.mean
