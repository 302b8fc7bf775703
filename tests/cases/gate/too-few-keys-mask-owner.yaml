# Expected: Open RouteNotLimited
# The shock misses the quorum, while a single upgrade key can take everything.
version: 1
campaign: too-few-keys-mask-owner
seed: 1
paths: 256
scenario:
  horizon: 3d
  tick: 1h
  instances:
    c: {kind: security-council, signers: 1, threshold: 1}
    b: {kind: multisig-bridge, tvl: 1B USD, council: c, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 100 USD/s}
  stress:
    - {at: 1h, shock: key-compromise, target: b, organisations: 12}
limits:
  - b.stolen.p95 < 30M USD
