# How much waits after a day in which 12M USD want to leave and 8M arrive, if half of the arrivals cancel departures?
# The daily limit releases 5M, and the arrivals 4M more. 3M wait.
# shortage: bridge.queue 2800000 3200000
version: 1
campaign: netted-rush-on-a-governor
paths: 16
scenario:
  horizon: 24h
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: governor, dailyLimit: 5M USD, largeShare: 0 %, nettedShare: 50 %,
             outflow: 12M USD/d, inflow: 8M USD/d}
limits:
  - bridge.queue.p50 < 1M USD
