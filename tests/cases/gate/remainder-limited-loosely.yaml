# Expected: Open BufferExhausted
# The limit on the remainder of an empty fund ignores 95 % of the paths.
version: 1
campaign: insurance
paths: 32
scenario:
  horizon: 1d
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, detectionTime: 16h, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    fund: {kind: insurance-fund, covered: [bridge], capital: 15M USD, limit: 100M USD, loading: 30 %}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
limits: [fund.paid.p75 < 20M USD, fund.unpaid.p5 < 1M USD]
