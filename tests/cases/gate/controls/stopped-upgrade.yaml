# The staged upgrade is stopped, and a bucket contains the signers.
version: 1
campaign: stopped-upgrade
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
limits:
  - b.stolen.p75 < 30M USD
  - b.annualLoss < 1.2M USD
