# How much waits after a day at a quota of 2M USD in six hours, if 4M want to leave and 1M arrives in each period?
# Each period pays 3M, so 4M wait after four. The fifth period pays up to the 15th million, which was requested after 22.5 hours
# and leaves after 30. That wait of 7.5 hours is the longest.
# shortage: bridge.queue 3800000 4200000
# shortage: bridge.delayMax 24300 29700
version: 1
campaign: netted-rush-on-a-quota
paths: 16
scenario:
  horizon: 24h
  tick: 15m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: quota, quota: 2M USD, quotaPeriod: 6h, nettedShare: 100 %,
             outflow: 16M USD/d, inflow: 4M USD/d}
limits:
  - bridge.queue.p50 < 1M USD
  - bridge.delayMax.p50 < 24h
