# Expected: a pass. 384 paths without a theft of 300M USD bound the mean at 2.9M USD.
version: 1
campaign: control-safe-mean
seed: 1
paths: 384
scenario:
  horizon: 30d
  tick: 12h
  instances:
    bridge: {kind: multisig-bridge, signers: 5, threshold: 4, largestOrganisation: 1, keysPerOrganisation: 1, tvl: 300M
        USD, limit: none, keyCompromise: 0.2 /yr, keyRotation: 4 /yr, inflow: 4M USD/d, outflow: 4M USD/d}
limits: [bridge.stolen.mean < 10M USD, bridge.annualLoss < 21M USD]
