# Expected: Open RouteNotLimited
# One key can take 1B. A probability of a theft below 5 % says the same as a VaR 95 of 0, which this route leaves
# open, so it must not pass either.
version: 1
campaign: one-key-owner-probability
seed: 1
paths: 256
scenario:
  horizon: 3d
  tick: 1h
  instances:
    c: {kind: security-council, signers: 1, threshold: 1}
    b: {kind: multisig-bridge, tvl: 1B USD, council: c, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 100 USD/s}
  stress:
    - {at: 1h, shock: key-compromise, target: b, organisations: 3}
limits:
  - b.stolen.prob < 5 %
