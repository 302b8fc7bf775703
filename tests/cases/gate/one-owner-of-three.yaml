# Expected: Open RouteNotLimited
# One key takes 8M USD from each of three bridges, against a limit of 10M on their total.
version: 1
campaign: one-owner-of-three
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    b1: {kind: multisig-bridge, tvl: 8M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    b2: {kind: multisig-bridge, tvl: 8M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    b3: {kind: multisig-bridge, tvl: 8M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    owner: {kind: security-council, signers: 3, threshold: 1}
measures: {total: b1.stolen + b2.stolen + b3.stolen}
limits:
  - total.p95 < 10M USD
