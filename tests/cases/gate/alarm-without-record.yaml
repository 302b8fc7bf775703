# Expected: Open DataMissing
# Synthetic transfers have no bursts, so they are no evidence about false pauses.
version: 1
campaign: alarm-without-record
seed: 1
paths: 64
scenario:
  horizon: 4d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, outflow: 1M USD/d}
    guard: {kind: outflow-guard, watched: bridge, targets: bridge, amount: 7M USD, reaction: 1h}
limits:
  - bridge.annualLoss < 100M USD
  - guard.falsePauses.mean < 1
