# A grid whose passes all lie in its interior, for the search of "balance". Each setting has a limit on both sides.
version: 1
campaign: bridge-interior
paths: 16
scenario:
  horizon: 6h
  tick: 30m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, immutable: true, signers: 40, threshold: 27,
             limit: token-bucket, bucketRate: 24M USD/d, detectionTime: 30m, pauseTime: none}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
    - {name: burst, at: 1h, shock: bridge-run, bridge: bridge, multiple: 1200, for: 10m}
  cases: {theft: [keys], busy-day: [rush], spike: [burst]}
sweep:
  bridge.bucketCapacity: {from: 2M USD, to: 30M USD, steps: 100}
  bridge.bucketRate: {from: 10M USD/d, to: 200M USD/d, steps: 100}
  bridge.threshold: {from: 2, to: 40, steps: 39}
limits:
  - bridge.stolen.mean in theft < 21.5M USD
  - bridge.delayMax.mean in busy-day < 1h
  - bridge.delayMax.mean in spike < 30m
  - bridge.keyTheftRate.mean in busy-day < 0.05 /yr
