# Stolen keys drain a council's treasury at its outflow limit.
# Weaker: safe.threshold=1
version: 1
campaign: governance-treasury
paths: 16
scenario:
  horizon: 1d
  tick: 20m
  stressTick: 20m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    safe: {kind: council-treasury, market: eth, value: 100M USD, immutable: true, detectionTime: 2d,
      limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 500 USD/s}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: safe}
limits:
  - safe.stolen.p50 < 15M USD
  - safe.annualLoss < 10B USD
