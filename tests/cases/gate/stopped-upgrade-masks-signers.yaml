# Expected: Open RouteNotLimited
# The staged upgrade is stopped, while a single signer can take everything.
version: 1
campaign: stopped-upgrade-masks-signers
seed: 1
paths: 256
scenario:
  horizon: 3d
  tick: 1h
  instances:
    c: {kind: security-council, upgradeDelay: 2d, missProbability: 1 %}
    b: {kind: multisig-bridge, tvl: 1B USD, signers: 1, threshold: 1, council: c, limit: none}
  stress:
    - {at: 1h, shock: key-compromise, target: c}
limits:
  - b.stolen.p95 < 30M USD
