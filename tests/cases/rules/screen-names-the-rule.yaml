# The pass rests on a rule that halts the bridge at once. The reader must learn that.
version: 1
campaign: screen-names-the-rule
paths: 80
scenario:
  horizon: 8h
  tick: 1m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, immutable: true, limit: token-bucket,
             bucketCapacity: 2M USD, bucketRate: 240M USD/d, detectionTime: 365d, pauseTime: none}
    r:
      kind: rule
      every: 1m
      drives: {bridge.halted: bridge.stolen > 0}
  stress:
    - {at: 1h, shock: key-compromise, target: bridge}
limits:
  - bridge.stolen.p95 < 5M USD
  - bridge.annualLoss < 5M USD   # The route of the signers ignores the rule, and takes more than the first limit.
