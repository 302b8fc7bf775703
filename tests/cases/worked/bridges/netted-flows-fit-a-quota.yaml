# Does anything queue at a quota of 2M USD in six hours, if 4M leave and 3M arrive in that time?
# The net outflow of 1M is half of the quota. Nothing queues, and the requests use 4M of the 5M that could leave.
# ordinary: bridge.queue 0 0
# ordinary: bridge.refillUsed 0.78 0.82
version: 1
campaign: netted-flows-fit-a-quota
paths: 16
scenario:
  horizon: 24h
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: quota, quota: 2M USD, quotaPeriod: 6h, nettedShare: 100 %,
             outflow: 16M USD/d, inflow: 12M USD/d}
limits:
  - bridge.queue.p50 < 1M USD
  - bridge.refillUsed.mean < 100 %
