# How long does the slowest transfer take at a governor with room to spare?
# The governor holds large transfers for 24 hours, so the longest delay is at least that.
# shortage: bridge.delayMax 86400 93600
version: 1
campaign: held-transfers
paths: 64
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, limit: governor,
             dailyLimit: 5M USD, largeShare: 58 %, outflow: 1.1M USD/d}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
limits:
  - bridge.delayMax.p50 < 1h
