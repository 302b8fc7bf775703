# Stolen keys drain a bridge at its outflow limit, which dilutes its token.
# Weaker: bridge.threshold=1
# Weaker: bridge.immutable=false
version: 1
campaign: bridges
paths: 16
scenario:
  horizon: 1d
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, detectionTime: 2d, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    wrapped: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
limits:
  - bridge.stolen.p50 < 15M USD
  - wrapped.price.p50 > 0.95 USD
  - wrapped.pegRatio.p50 > 0.95
  - bridge.annualLoss < 10B USD
