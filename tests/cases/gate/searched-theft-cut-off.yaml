# Must not pass. Only a searched tactic steals, and its theft outlasts the horizon.
version: 1
campaign: searched-theft-cut-off
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 2d, tvl: 300M USD, launchRate: 1M /yr, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    token: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
  stress:
  - {name: keys, at: 1h, attack: bridge-key-compromise, target: bridge, addedBreachRate: 10k /yr, rational: false,
    for: 1m}
limits: [token.price.p25 > 0.9 USD]
