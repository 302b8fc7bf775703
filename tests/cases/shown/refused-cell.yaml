# The gate refuses the only cell, whose loss later exceeds 200M USD. The cell's own verdict must agree.
version: 1
campaign: refused-cell
seed: 1
paths: 64
scenario:
  horizon: 3h
  tick: 10m
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, detectionTime: 2d, immutable: true, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 1000 USD/s}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 15M USD]
