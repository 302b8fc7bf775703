# A million configurations of one bridge, for largest.mjs. Each is cheap, so the work is mostly handling results.
version: 1
campaign: bridge-million
paths: 16
scenario:
  horizon: 6h
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, immutable: true,
             limit: token-bucket, bucketRate: 24M USD/d, detectionTime: 30m, pauseTime: none}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
  cases: {theft: [keys], busy-day: [rush]}
sweep:
  bridge.bucketCapacity: {from: 2M USD, to: 30M USD, steps: 100}
  bridge.bucketRate: {from: 5M USD/d, to: 50M USD/d, steps: 100}
  bridge.detectionTime: {from: 10m, to: 100m, steps: 100}
limits:
  - bridge.stolen.mean in theft < 16M USD
  - bridge.delayMax.mean in busy-day < 7h
  - bridge.annualLoss < 2M USD
