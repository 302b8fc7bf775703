# Expected: Open ReplayTooShort
# The transfers arrive at 15:00, and wait for over an hour.
version: 1
campaign: probe
paths: 64
scenario:
  horizon: 8h
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, signers: 5, threshold: 2, transferSize: 1k USD,
      transfers: controls/afternoon-transfers.csv, limit: token-bucket, bucketCapacity: 12M USD, bucketRate: 24M USD/d}
limits: [bridge.annualLoss < 100M USD, bridge.delayMax.p75 < 1h]
