# Expected: Open RouteNotLimited
# One of three upgrade keys takes all 300M, and the lender loses its 100M, against a limit of 100k. The staged theft
# is another route, which takes 2M.
version: 1
campaign: small-theft-shields-owner
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, council: owner, limit: token-bucket, bucketCapacity: 2M USD, bucketRate: 2M USD/d, outflow: 100k USD/d, inflow: 100k USD/d, pauseTime: none}
    owner: {kind: security-council, signers: 3, threshold: 1}
    tok: {kind: peg-market, bridge: bridge, supply: 300M token}
    pool: {kind: stableswap-venue, market: tok}
    feed: {kind: push-feed, market: tok}
    lender: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, liquidationThreshold: 80 %, cohorts: 8, minInitialHealthFactor: 1.2}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
limits:
  - lender.badDebt.p95 < 100k USD
  - bridge.stolen.p95 < 400M USD
