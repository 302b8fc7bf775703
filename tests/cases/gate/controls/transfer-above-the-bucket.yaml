# A transfer of 13M USD is paid in parts. Its last 1M USD waits for one hour of the refill.
version: 1
campaign: probe
paths: 64
scenario:
  horizon: 2d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, immutable: true, signers: 5, threshold: 2,
      transfers: afternoon-transfers.csv, limit: token-bucket, bucketCapacity: 12M USD, bucketRate: 24M USD/d}
limits: [bridge.annualLoss < 100M USD, bridge.delayMax.p75 < 3h]
