# Expected: Fail LimitExceeded
# The horizon includes the whole theft.
version: 1
campaign: shocked-theft-cut-off
seed: 1
paths: 64
scenario:
  horizon: 10d
  tick: 2h
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 20M USD,
      bucketRate: 500 USD/s, detectionTime: 6d, launchRate: 1M /yr}
  stressTick: 2h
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD]
