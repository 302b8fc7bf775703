# A single key takes no more than the staged theft does in the other case.
version: 1
campaign: same-theft-in-other-case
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
  - {bridge.threshold: 1}
limits: [bridge.stolen.p95 < 30M USD, bridge.annualLoss < 13M USD]
