# Control. The limiter contains the theft, and every check holds.
version: 1
campaign: control-checked
seed: 1
paths: 64
scenario:
  horizon: 3h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, detectionTime: 2d, immutable: true, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 1 USD/s}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 15M USD, bridge.annualLoss < 360k USD]
