# A sweep whose first screen is exactly full. It lacks the limit that accepts the routes against its bridge.
version: 1
campaign: crowded
paths: 16
scenario:
  horizon: 6h
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, immutable: true, limit: token-bucket, pauseTime: none}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
  cases: {theft: [keys], busy-day: [rush]}
sweep:
  bridge.bucketCapacity: {from: 2M USD, to: 30M USD, steps: 4}
  bridge.bucketRate: {from: 5M USD/d, to: 50M USD/d, steps: 4}
  bridge.detectionTime: {from: 10m, to: 100m, steps: 4}
labels:
  bridge.bucketCapacity: Capacity of the outflow token bucket
  bridge.bucketRate: Daily refill of the outflow token bucket
  bridge.detectionTime: Time until the operators notice a theft
limits:
  - bridge.stolen.mean in theft < 20M USD
  - bridge.delayMax.mean in busy-day < 12h
