# Expected: Open HorizonTooShort
# The limit is on pegRatio, which equals the price.
version: 1
campaign: price-instead-of-peg
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  instances:
    bridge: {kind: multisig-bridge, detectionTime: 2d, tvl: 300M USD, immutable: true, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    token: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
  stress:
  - {name: keys, at: 1h, shock: key-compromise, target: bridge}
limits: [token.pegRatio.p25 > 0.9]
