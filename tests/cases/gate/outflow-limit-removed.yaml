# Expected: Fail LimitExceeded
# A higher outflow limit shortens the delay, but does not lower the risk. It lets a theft take
# everything.
version: 1
campaign: outflow-limit-removed
seed: 1
paths: 64
scenario:
  horizon: 1d
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 10m, tvl: 300M USD, immutable: true, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 100 USD/s, outflow: 2000 USD/s, inflow: 2000 USD/s, pauseTime: 10m}
  stress:
  - {name: keys, at: 20h, shock: key-compromise, target: bridge}
limits: [bridge.isExploited.prob < 10 %, bridge.delay.p50 < 1h]
current: {bridge.bucketCapacity: 1M USD}
presets:
  proposal: {bridge.bucketCapacity: 10B USD}
