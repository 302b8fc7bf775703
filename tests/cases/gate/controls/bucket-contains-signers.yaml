# The bucket of a busy bridge bounds what stolen keys take.
version: 1
campaign: busy-bridge
paths: 32
scenario:
  horizon: 2d
  tick: 1h
  stressTick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 5M USD,
      bucketRate: 20 USD/s, inflow: 500 USD/s, outflow: 500 USD/s}
  stress:
    - {at: 1d, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 10M USD, bridge.annualLoss < 350k USD]
