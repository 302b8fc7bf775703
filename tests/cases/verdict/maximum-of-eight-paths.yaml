# Expected: no pass. The maximum of a sample has no upper confidence bound. One path in 340 loses 300M USD.
version: 1
campaign: maximum-of-eight-paths
seed: 1
paths: 8
scenario:
  horizon: 30d
  tick: 12h
  instances:
    bridge: {kind: multisig-bridge, signers: 5, threshold: 2, largestOrganisation: 1, keysPerOrganisation: 1, tvl: 300M
        USD, limit: none, keyCompromise: 0.2 /yr, keyRotation: 4 /yr, inflow: 4M USD/d, outflow: 4M USD/d}
limits: [bridge.stolen.max < 1M USD]
extraPaths: 0
