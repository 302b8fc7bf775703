# Expected: Open RouteNotLimited
# One of three keys empties the bridge behind the only collateral. The lender then loses 100M USD, against a limit of 100k.
version: 1
campaign: owner-of-collateral
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    owner: {kind: security-council, signers: 3, threshold: 1}
    tok: {kind: peg-market, bridge: bridge}
    pool: {kind: stableswap-venue, market: tok}
    feed: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 0.5 %}
    lending: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, initialUtilisation: 50 %, liquidationThreshold: 80 %, cohorts: 8, minInitialHealthFactor: 1.2}
limits:
  - lending.badDebt.p95 < 100k USD
