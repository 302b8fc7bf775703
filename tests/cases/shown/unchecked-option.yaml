# Cells 1 and 2 were not checked. In the two days until detection, they let out 91M and 178M USD.
version: 1
campaign: unchecked-option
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
sweep:
  bridge.bucketRate: [1 USD/s, 500 USD/s, 1000 USD/s]
current: {bridge.bucketRate: 1 USD/s}
limits: [bridge.stolen.p75 < 15M USD, bridge.annualLoss < 20M USD]
