# Expected: Open ChangeNotTested
# The proposal removes the timelock, but no case attacks the owner.
version: 1
campaign: timelock-removed
seed: 1
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  instances:
    owner: {kind: security-council, signers: 7, threshold: 4, upgradeDelay: 0s, missProbability: 1 %}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 20M USD,
      bucketRate: 500 USD/s, detectionTime: 30m, launchRate: 1M /yr}
  stressTick: 10m
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD]
current: {owner.upgradeDelay: 7d}
presets:
  proposal: {owner.upgradeDelay: 0s}
