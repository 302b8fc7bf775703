# Expected: Open HorizonTooShort
# Random thefts cancel the staged theft in a sum that also has a running cost.
version: 1
campaign: theft-in-sum-masked-by-chance
paths: 32
scenario:
  horizon: 3h
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, launchRate: 1M /yr, detectionTime: 60d, signers: 5, threshold: 2,
      keyCompromise: 300 %/yr, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s, immutable: true}
    wrapped: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
measures: {cost: bridge.stolen + bridge.keyCost}
limits: [cost.p75 < 15M USD]
