# Expected: Open RouteNotLimited
# Only the signers are shocked. The single upgrade key is likelier to fall, and takes everything.
version: 1
campaign: owner-not-shocked
seed: 1
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  instances:
    owner: {kind: security-council, signers: 1, threshold: 1, upgradeDelay: 0s}
    bridge: {kind: multisig-bridge, council: owner, tvl: 300M USD, limit: token-bucket, bucketCapacity: 20M USD,
      bucketRate: 500 USD/s, detectionTime: 30m, launchRate: 1M /yr}
  stressTick: 10m
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 60M USD]
