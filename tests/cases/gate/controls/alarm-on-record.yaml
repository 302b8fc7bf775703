# Must pass.
# No recorded day comes near the amount of the alarm.
version: 1
campaign: alarm-on-record
seed: 1
paths: 64
scenario:
  horizon: 4d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, transfers: calm-transfers.csv}
    guard: {kind: outflow-guard, watched: bridge, targets: bridge, amount: 7M USD, reaction: 1h}
limits:
  - bridge.annualLoss < 100M USD
  - guard.falsePauses.mean < 1
