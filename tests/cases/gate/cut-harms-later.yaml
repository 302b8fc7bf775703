# Expected: Open HorizonTooShort
# A tighter outflow limit lets the queue grow after the horizon.
version: 1
campaign: bridges
paths: 32
scenario:
  horizon: 2h
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, launchRate: 1M /yr, detectionTime: 2d, limit: token-bucket,
      bucketCapacity: 50M USD, outflow: 30M USD/d}
    wrapped: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
  stress:
    - {name: keys, at: 20m, shock: bridge-run, bridge: bridge}
limits: [bridge.delayMax.p75 < 1d]
current: {bridge.bucketRate: 50000 USD/s}
presets:
  proposal: {bridge.bucketRate: 500 USD/s}
