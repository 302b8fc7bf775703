# Does anything queue at a daily limit of 5M USD if 12M leave and 10M arrive each day, and arrivals cancel departures?
# The net outflow of any 24 hours is 2M USD, which fits. Nothing queues.
# ordinary: bridge.queue 0 0
version: 1
campaign: netted-flows-fit-a-governor
paths: 16
scenario:
  horizon: 3d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: governor, dailyLimit: 5M USD, largeShare: 0 %, nettedShare: 100 %,
             outflow: 12M USD/d, inflow: 10M USD/d}
limits:
  - bridge.queue.p50 < 1M USD
