# Expected: Open TheftWithoutThief
# A thief who may pledge the tokens costs the lender 5.3M.
version: 1
campaign: thief-without-the-lender
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 4h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 75M USD,
             bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none, detectionTime: 1h}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token, pegReversion: 10k /yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 2M USD}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 5M USD, initialUtilisation: 10 %,
             liquidationThreshold: 93 %, liquidationBonus: 2 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {name: keys, at: 30m, shock: key-compromise, target: bridge}
    - {name: thief, at: 30m, attack: stolen-funds-sale, target: bridge, market: tok, venue: pool, lenders: [], pace: 1 USD/s}
limits:
  - lender.badDebt.p95 < 1M USD
  - bridge.stolen.p95 < 100M USD
  - bridge.annualLoss < 10M USD
