# Repeated forgeries get only what the limits release.
version: 1
campaign: repeated-forgeries
seed: 1
paths: 256
scenario:
  horizon: 2d
  tick: 1h
  instances:
    h: {kind: shared-host}
    k: {kind: multisig-bridge, tvl: 1B USD, immutable: true, host: h, pauseTime: 1h, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 100 USD/s}
  stress:
    - {at: 1h, shock: host-takeover, host: h, for: 24h}
limits:
  - k.stolen.p95 < 30M USD
  - k.annualLoss < 520k USD
