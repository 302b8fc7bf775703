# Must pass.
# The stress case tests a thief who keeps the tokens, and the base case tests the same theft with its sale.
version: 1
campaign: sale-turned-off
paths: 128
scenario:
  horizon: 12h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 75M USD, bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none, detectionTime: 3h}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token, pegReversion: 10k /yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 2M USD}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 5M USD, initialUtilisation: 90 %, liquidationThreshold: 93 %, liquidationBonus: 2 %, cohorts: 8, minInitialHealthFactor: 2}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
    - {name: thief, at: 1h, attack: stolen-funds-sale, target: bridge, market: tok, venue: pool, pace: 1M USD/s}
uncertainties: {cases: [{thief.severity: 0}, {pool.liquidity: 1.9M USD}]}
limits:
  - lender.badDebt.p95 < 1M USD
  - bridge.stolen.p95 < 100M USD
  - bridge.annualLoss < 10M USD
