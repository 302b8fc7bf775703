# Expected: Open RouteNotLimited
# The shock to the single upgrade key almost never occurs.
version: 1
campaign: owner-shocked-too-rarely
seed: 1
paths: 256
scenario:
  horizon: 3d
  tick: 1h
  instances:
    c: {kind: security-council, signers: 1, threshold: 1}
    b: {kind: multisig-bridge, tvl: 1B USD, council: c, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 100 USD/s}
  stress:
    - {at: 1h, shock: key-compromise, target: b}
    - {at: 1h, wait: 3650d, shock: key-compromise, target: c}
limits:
  - b.stolen.p95 < 30M USD
