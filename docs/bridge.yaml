version: 1
campaign: bridge
paths: 128                # random futures of each configuration
scenario:
  horizon: 8h
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, detectionTime: 30m,
             limit: token-bucket, bucketRate: 24M USD/d,  # an outflow limit, which refills at this rate
             immutable: true}                             # no owner can lift it
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
  cases: {theft: [keys], busy-day: [rush]}
sweep:                    # what can leave at once
  bridge.bucketCapacity: [6M USD, 12M USD, 18M USD]
labels: {bridge.bucketCapacity: Outflow limit}
limits:
  - bridge.stolen.p95 in theft < 16M USD
  - bridge.delayMax.p95 in busy-day < 7h
  - bridge.annualLoss < 2M USD  # the thefts that can still occur, by rate and amount
