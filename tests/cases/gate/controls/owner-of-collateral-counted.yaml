# The annual loss of the bridge behind the collateral has a limit.
version: 1
campaign: owner-of-collateral-counted
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    owner: {kind: security-council, signers: 9, threshold: 6}
    tok: {kind: peg-market, bridge: bridge}
    pool: {kind: stableswap-venue, market: tok}
    feed: {kind: push-feed, market: tok, heartbeat: 24h, deviation: 0.5 %}
    lending: {kind: cdp-lending, rules: morpho-blue, oracle: feed, router: pool, debt: 100M USD, initialUtilisation: 50 %, liquidationThreshold: 80 %, cohorts: 8, minInitialHealthFactor: 1.2}
limits:
  - lending.badDebt.p95 < 100k USD
  - bridge.annualLoss < 20M USD
