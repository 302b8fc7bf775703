# Only a bucket of 20M USD also holds at the slower refill. Its theft is 20M + 3k USD/s * (3 * 10 min + 10 min) = 27.2M USD
# at the 95th percentile, which 80 paths cannot distinguish from the limit.
version: 1
campaign: undecided-but-safe
paths: 80
scenario:
  horizon: 3h
  tick: 10m
  stressTick: 5m
  instances:
    bridge: {kind: multisig-bridge, tvl: 400M USD, outflow: 100 USD/s, signers: 9, threshold: 6, immutable: true,
             limit: token-bucket, bucketRate: 3k USD/s, detectionTime: 10m, pauseTime: none}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
    - {name: rush, at: 20m, shock: bridge-run, bridge: bridge, multiple: 100, for: 30m}
  cases: {theft: [keys], busy-day: [rush]}
sweep:
  bridge.bucketCapacity: [5M USD, 10M USD, 20M USD, 40M USD]
assumptions:
  bridge.bucketRate: [2k USD/s]
objectives:
  loss: minimise bridge.stolen.mean in theft
limits:
  - bridge.stolen.p95 in theft < 30M USD
  - bridge.delayMax.p95 in busy-day < 45m
  - bridge.annualLoss < 5M USD
