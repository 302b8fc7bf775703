# Must pass. The cost of keys grows with any horizon, so it is no pending loss of the theft.
version: 1
campaign: control-running-cost
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 2h, tvl: 300M USD, immutable: true, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 30M USD, bridge.keyCost.p75 < 2500 USD, bridge.annualLoss < 620k USD]
