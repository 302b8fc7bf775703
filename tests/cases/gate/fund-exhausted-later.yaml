# Expected: Open BufferExhausted
# The limited fund runs out after the horizon.
version: 1
campaign: fund-exhausted-later
paths: 32
scenario:
  horizon: 3h
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, detectionTime: 2d, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    fund: {kind: insurance-fund, covered: [bridge], capital: 15M USD, limit: 100M USD, loading: 30 %}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
limits: [fund.paid.p75 < 20M USD]
