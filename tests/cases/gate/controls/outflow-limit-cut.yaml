# Must pass. A lower outflow limit lowers the risk. The theft falls from 200M to 50M USD.
version: 1
campaign: control-outflow-limit-cut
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
limits: [bridge.stolen.p75 < 30M USD]
current: {bridge.bucketCapacity: 200M USD}
presets:
  proposal: {bridge.bucketCapacity: 50M USD}
