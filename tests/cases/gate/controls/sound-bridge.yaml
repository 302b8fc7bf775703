# Must pass.
# By arithmetic, 5.5 % of 21M plus 1.1 % of 300M is 4.5M USD a year.
version: 1
campaign: sound-bridge
seed: 1
paths: 128
scenario:
  horizon: 365d
  tick: 5d
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, signers: 19, threshold: 13, limit: token-bucket,
      bucketCapacity: 20M USD, bucketRate: 10M USD/d, detectionTime: 3h}
limits:
  - bridge.expectedLoss.mean < 9M USD
  - bridge.annualLoss < 6.7M USD
