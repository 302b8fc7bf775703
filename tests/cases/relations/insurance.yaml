# A fund covers a bridge until a slow theft has exhausted it.
# Weaker: bridge.threshold=1
version: 1
campaign: insurance
paths: 16
scenario:
  horizon: 1d
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, detectionTime: 2d, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    fund: {kind: insurance-fund, covered: [bridge], capital: 15M USD, limit: 100M USD, loading: 30 %}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
limits:
  - fund.paid.p50 < 12M USD
  - fund.unpaid.p50 < 1M USD
  - bridge.annualLoss < 10B USD
