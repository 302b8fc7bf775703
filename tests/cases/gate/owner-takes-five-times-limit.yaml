# Expected: Open RouteNotLimited
# The owner's keys take 400M USD against a limit of 80M, and no limit states that this is accepted.
version: 1
campaign: owner-takes-five-times-limit
paths: 128
scenario:
  horizon: 8h
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 400M USD, council: owner, signers: 9, threshold: 6, limit: token-bucket,
             bucketCapacity: 45M USD, bucketRate: 24M USD/d, detectionTime: 30m, pauseTime: none}
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits:
  - bridge.stolen.p95 < 80M USD
