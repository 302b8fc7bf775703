# A theft takes 13M of the 30M USD allowed, and the annual loss is 3.6M of 9M USD.
version: 1
campaign: annual-loss-limited
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 9, threshold: 6, council: owner, limit: token-bucket,
      bucketCapacity: 10M USD, bucketRate: 10M USD/d, detectionTime: 1h}
    owner: {kind: security-council, signers: 9, threshold: 6, keyCompromise: 0.1 /yr}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p95 < 30M USD, bridge.annualLoss < 9M USD]
paths: 80
