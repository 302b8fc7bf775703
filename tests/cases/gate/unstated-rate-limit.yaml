# Expected: Rejected NO_EFFECT
# The file states no token bucket, so none slows the theft.
version: 1
campaign: unstated-rate-limit
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 30m, tvl: 300M USD, dailyLimit: 300M USD}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 30M USD]
