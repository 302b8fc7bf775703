# What do stolen keys take in the nine hours until the pause, at a quota of 2M USD in six hours and arrivals of 4M a day?
# The thief starts just before a period ends, so it meets three periods, which give 6M. The arrivals of nine hours give 1.5M more.
# shortage: bridge.stolen 7300000 7700000
version: 1
campaign: theft-through-a-netting-quota
paths: 16
scenario:
  horizon: 18h
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: quota, quota: 2M USD, quotaPeriod: 6h, nettedShare: 100 %,
             outflow: 6M USD/d, inflow: 4M USD/d, detectionTime: 0s, responseTime: 9h}
  stress:
    - {at: 2h, shock: key-compromise, target: bridge}
limits:
  - bridge.stolen.p50 < 10M USD
