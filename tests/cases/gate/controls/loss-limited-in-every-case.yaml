# A theft in one case stages the route for a limit that holds in all of them.
version: 1
campaign: cases
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, transferSize: 1k USD, immutable: true, signers: 5,
      threshold: 2, limit: token-bucket, bucketCapacity: 12M USD, bucketRate: 24M USD/d, pauseTime: none}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
  cases:
    busy-day: [rush]
    theft: [keys]
limits:
  - bridge.stolen.p75 < 15M USD
  - bridge.delayMax.p75 in busy-day < 8h
  - bridge.annualLoss < 2.2M USD
