# Expected: Fail LimitExceeded
# One key owns the bridge, and the file names nobody who could stop an upgrade during its delay.
version: 1
campaign: unwatched-upgrade-delay
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 9, threshold: 6, council: owner, limit: token-bucket,
      bucketCapacity: 10M USD, bucketRate: 10M USD/d, detectionTime: 1h}
    owner: {kind: security-council, signers: 1, threshold: 1, keyCompromise: 0.1 /yr, upgradeDelay: 2d}
limits: [bridge.annualLoss < 9M USD]
paths: 80
