# The signers take 21M USD. The owner can take everything, but the limit on the annual loss counts that.
version: 1
campaign: sound-owner
seed: 1
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 20M USD,
      bucketRate: 500 USD/s, detectionTime: 30m, launchRate: 1M /yr}
  stressTick: 10m
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD, bridge.annualLoss < 6.7M USD]
