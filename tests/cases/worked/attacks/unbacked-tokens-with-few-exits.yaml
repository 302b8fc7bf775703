# Who pays for an unnoticed theft if the lender has only 9M USD, and the pool 100M a side?
# A thief mints 25M tokens beside 100M that are backed by 100M USD. Each is then worth 0.80.
# The lender takes 10M tokens at 0.90, and loses 1M. The pool pays 100M * 15 / 115 = 13.04M for the other 15M. That is
# 1.96M below the market price, and 1.04M above their worth. The thief could have withdrawn 25M USD instead, so holders
# bear the other 22.96M.
# shortage: theft.holderLoss 22500000 23420000
# shortage: theft.lenderLoss 970000 1030000
# shortage: theft.liquidityLoss 990850 1095200
# shortage: theft.victimLoss 24500000 25500000
# shortage: theft.shortfall 1859200 2054800
version: 1
campaign: unbacked-tokens-with-few-exits
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  instances:
    bridge: {kind: multisig-bridge, tvl: 100M USD, inflow: 0 USD/s, outflow: 0 USD/s, immutable: true,
      limit: token-bucket, bucketCapacity: 25M USD, bucketRate: 0 USD/s, detectionTime: 365d}
    token: {kind: peg-market, bridge: bridge, supply: 100M token, pegVolatility: 0 %/yr, runSpeed: 0 /yr,
      pegReversion: 0 /yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 200M USD, fee: 0 %, turnover: 0 /yr,
      arbitrage: false, liquiditySpeed: 0 /yr}
    par: {kind: fixed-price-oracle, market: token}
    aave: {kind: cdp-lending, oracle: par, router: pool, policy: passive, debt: 9M USD, initialUtilisation: 50 %,
      liquidationThreshold: 93 %, ltv: 90 %, cohorts: 4}
  stress:
    - {at: 10m, shock: key-compromise, target: bridge}
    - {name: theft, at: 10m, attack: stolen-funds-sale, target: bridge, market: token, venue: pool,
       pace: 5k USD/s}
objectives:
  answer: minimise theft.holderLoss.mean
