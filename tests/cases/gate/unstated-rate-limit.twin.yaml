# Expected: Fail LimitExceeded
# The daily limit is named as the only limiter.
version: 1
campaign: unstated-rate-limit
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 30m, tvl: 300M USD, dailyLimit: 300M USD,
      limit: governor}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 30M USD]
