# Expected: Fail LimitExceeded
# Nobody notices the theft (detectionTime 365d), and the nodes lie for three days. Wormhole's governor releases every
# held transfer after 24 hours, so all 300M USD leave.
version: 1
campaign: false-data
seed: 1
paths: 80
extraPaths: 0
scenario:
  horizon: 3d
  tick: 30m
  stressTick: 30m
  instances:
    rpc: {kind: shared-host}
    bridge: {kind: multisig-bridge, host: rpc, tvl: 300M USD, limit: governor, dailyLimit: 10M USD, detectionTime: 365d, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr}
  stress:
    - {at: 1h, shock: host-takeover, host: rpc, for: 3d}
objectives: {d: {report: bridge.stolen.mean}}
limits: [bridge.stolen.p95 < 50M USD]
