# The staged theft is stopped soon after the horizon, although random thefts are frequent.
version: 1
campaign: bridges
paths: 32
scenario:
  horizon: 3h
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, launchRate: 1M /yr, detectionTime: 30m, signers: 5, threshold: 2,
      keyCompromise: 300 %/yr, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s, immutable: true}
    wrapped: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
limits: [bridge.stolen.p75 < 15M USD, bridge.annualLoss < 82M USD]
