# Expected: Fail LimitExceeded
# A random thief waits a day on average, which must not delay a staged theft.
version: 1
campaign: thief-still-waiting
seed: 1
paths: 64
scenario:
  horizon: 2h
  tick: 10m
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 300M USD,
      bucketRate: 500 USD/s, detectionTime: 30m}
  stressTick: 10m
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD]
