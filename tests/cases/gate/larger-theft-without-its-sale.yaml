# Expected: Open TheftWithoutThief
# The base case sells 10k of stolen tokens. The stress case loses 75M, for which a thief gets the lender's 45M of cash.
version: 1
campaign: larger-theft
paths: 128
scenario:
  horizon: 12h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 10k USD, bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none, detectionTime: 3h}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token, pegReversion: 10k /yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 2M USD}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, oracle: feed, router: pool, debt: 5M USD, initialUtilisation: 10 %, liquidationThreshold: 93 %, liquidationBonus: 2 %, cohorts: 8, minInitialHealthFactor: 2}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
    - {name: thief, at: 1h, attack: stolen-funds-sale, target: bridge, market: tok, venue: pool, pace: 1M USD/s}
uncertainties: {cases: [{thief.severity: 0, bridge.bucketCapacity: 75M USD}]}
limits:
  - lender.badDebt.p95 < 1M USD
  - bridge.stolen.p95 < 100M USD
  - bridge.annualLoss < 10M USD
