# Expected: Open TheftBehindWrapper
# A thief who wraps the 75M stolen tokens can pledge them for the lender's 45M of cash, as in theft-without-thief.yaml.
version: 1
campaign: thief-behind-a-wrapper
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 4h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 75M USD, bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none, detectionTime: 1h}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token, pegReversion: 10k /yr}
    pool: {kind: constant-product-venue, market: tok, liquidity: 2M USD}
    feed: {kind: push-feed, market: tok}
    wtok: {kind: peg-market, underlying: tok, pegReversion: 10k /yr}
    wpool: {kind: constant-product-venue, market: wtok, liquidity: 2M USD}
    wfeed: {kind: push-feed, market: wtok}
    lender: {kind: cdp-lending, oracle: wfeed, router: wpool, debt: 5M USD, initialUtilisation: 10 %, liquidationThreshold: 93 %, liquidationBonus: 2 %, cohorts: 4, minInitialHealthFactor: 2}
  stress:
    - {at: 30 min, attack: stolen-funds-sale, target: bridge, market: tok, venue: pool, pace: 1M USD/s}
    - {name: keys, at: 30m, shock: key-compromise, target: bridge}
limits:
  - lender.badDebt.p95 < 1M USD
  - bridge.stolen.p95 < 100M USD
  - bridge.annualLoss < 10M USD
