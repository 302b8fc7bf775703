# Expected: Open RouteNotLimited
# The limit on ten times the loss tolerates a theft of only 3M USD, and a single signer can take more.
version: 1
campaign: weighted-loss-masks-signers
seed: 1
paths: 256
scenario:
  horizon: 3d
  tick: 1h
  instances:
    c: {kind: security-council, upgradeDelay: 2d, missProbability: 1 %}
    b: {kind: multisig-bridge, tvl: 1B USD, signers: 1, threshold: 1, council: c, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 100 USD/s}
  stress:
    - {at: 1h, shock: key-compromise, target: c}
measures: {cost: 10 * b.stolen}
limits: [cost.p75 < 30M USD]
