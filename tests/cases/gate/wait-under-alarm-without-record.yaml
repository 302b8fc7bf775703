# Expected: Open DataMissing
# Real bursts would raise the alarm, and users would wait through its pauses.
version: 1
campaign: alarmwait
paths: 64
scenario:
  horizon: 1d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, signers: 5, threshold: 2,
      outflow: 8M USD/d, transferSize: 1k USD}
    guard: {kind: outflow-guard, watched: bridge, targets: bridge, amount: 5M USD, reaction: 1h}
limits: [bridge.annualLoss < 100M USD, bridge.delayMax.p75 < 1h]
