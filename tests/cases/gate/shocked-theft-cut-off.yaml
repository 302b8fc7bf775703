# Expected: Open HorizonTooShort
# The theft that the shock starts outlasts the horizon.
version: 1
campaign: shocked-theft-cut-off
seed: 1
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 20M USD,
      bucketRate: 500 USD/s, detectionTime: 6d, launchRate: 1M /yr}
  stressTick: 10m
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD]
