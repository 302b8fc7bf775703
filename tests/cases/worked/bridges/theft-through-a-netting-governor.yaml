# What do false messages take in the 12 hours until the pause, if the daily limit is 5M USD and arrivals of 8M a day cancel departures?
# The thief takes the 5M at once, and then the 4M that arrive in half a day.
# shortage: bridge.stolen 8700000 9300000
# shortage: bridge.falseDataLoss 8990000 9010000
version: 1
campaign: theft-through-a-netting-governor
paths: 16
scenario:
  horizon: 18h
  tick: 1h
  instances:
    rpc: {kind: shared-host}
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, transferSize: 1k USD,
             limit: governor, dailyLimit: 5M USD, largeShare: 0 %, nettedShare: 100 %,
             outflow: 8M USD/d, inflow: 8M USD/d, host: rpc, detectionTime: 0s, responseTime: 12h}
  stress:
    - {at: 2h, shock: host-takeover, host: rpc, for: 16h}
limits:
  - bridge.stolen.p50 < 10M USD
  - bridge.falseDataLoss < 10M USD
