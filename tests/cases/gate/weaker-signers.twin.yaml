# Expected: Open RouteNotLimited
# One key owns 300M USD, and only the sound signers are shocked.
# Weaker: bridge.threshold=1
# Weaker: bridge.keyCompromise=2 /yr
version: 1
campaign: weaker-signers
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 9, threshold: 6, council: owner, limit: token-bucket,
      bucketCapacity: 10M USD, bucketRate: 10M USD/d, detectionTime: 1h}
    owner: {kind: security-council, signers: 1, threshold: 1, keyCompromise: 0.1 /yr}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p95 < 30M USD]
paths: 80
