# One key takes 6M and 2M USD from two bridges, and the limit allows for both.
version: 1
campaign: one-owner-within-total
paths: 128
scenario:
  horizon: 1d
  tick: 30m
  instances:
    b1: {kind: multisig-bridge, tvl: 6M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    b2: {kind: multisig-bridge, tvl: 2M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    b3: {kind: multisig-bridge, tvl: 3M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 10 USD/s, outflow: 1 USD/s, inflow: 1 USD/s, council: owner}
    owner: {kind: security-council, signers: 3, threshold: 1}
measures: {total: b1.stolen + b2.stolen}
limits:
  - total.p95 < 8.5M USD
  - b1.annualLoss < 2.7M USD
  - b3.annualLoss < 1.4M USD
  - b2.annualLoss < 920k USD
