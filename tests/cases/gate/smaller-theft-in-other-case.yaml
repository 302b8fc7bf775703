# Expected: Open RouteNotLimited
# The only staged theft meets a small bucket. With the large one, a single key takes 300M USD.
version: 1
campaign: smaller-theft-in-other-case
seed: 1
paths: 80
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 9, threshold: 6, immutable: true,
             limit: token-bucket, bucketCapacity: 10M USD, bucketRate: 10M USD/d, detectionTime: 1h}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge, severity: 0}
uncertainties:
  cases:
  - {keys.severity: 1}
  - {bridge.threshold: 1, bridge.bucketCapacity: 300M USD}
limits: [bridge.stolen.p95 < 30M USD]
