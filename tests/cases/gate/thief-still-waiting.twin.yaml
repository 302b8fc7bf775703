# Expected: Fail LimitExceeded
# The horizon is five days.
version: 1
campaign: thief-still-waiting
seed: 1
paths: 64
scenario:
  horizon: 5d
  tick: 1h
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 300M USD,
      bucketRate: 500 USD/s, detectionTime: 30m}
  stressTick: 1h
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD]
