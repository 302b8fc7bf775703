# Expected: Fail LimitExceeded
# The upgrade still takes 400M USD, but one key of seven now suffices. An acceptance of the amount alone would pass.
version: 1
campaign: owner-accepted-then-weakened
paths: 128
scenario:
  horizon: 8h
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 400M USD, council: owner, signers: 9, threshold: 6, limit: token-bucket,
             bucketCapacity: 45M USD, bucketRate: 24M USD/d, detectionTime: 30m, pauseTime: none}
    owner: {kind: security-council, signers: 7, threshold: 1, upgradeDelay: 0s}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits:
  - bridge.stolen.p95 < 80M USD
  - bridge.annualLoss < 12M USD
