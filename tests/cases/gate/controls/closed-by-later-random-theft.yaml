# Random thefts close the bridge on many paths while the check waits for the long rush. The rush is not their cause.
version: 1
campaign: cases
paths: 64
scenario:
  horizon: 8h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, transferSize: 1k USD, immutable: true, signers: 5,
      threshold: 4, commonCause: 1 /yr,
      limit: token-bucket, bucketCapacity: 12M USD, bucketRate: 24M USD/d, pauseTime: none}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
    - {at: 6h, shock: bridge-run, bridge: bridge, multiple: 2, for: 200d}
  cases:
    busy-day: [rush]
    theft: [keys]
limits:
  - bridge.stolen.p75 in theft < 15M USD
  - bridge.delayMax.p75 in busy-day < 8h
  - bridge.annualLoss < 16M USD
