# Must pass. The theft uses the higher outflow limit, and stays near 11M USD.
version: 1
campaign: control-outflow-limit-raised
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 10m, tvl: 300M USD, immutable: true, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 30M USD, bridge.annualLoss < 730k USD]
current: {bridge.bucketCapacity: 5M USD}
presets:
  proposal: {bridge.bucketCapacity: 10M USD}
