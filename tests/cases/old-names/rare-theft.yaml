version: 1
campaign: rare-theft
about: The example of the same name, with the names of the previous release.
seed: 20230706
paths: 4096
scenario:
  horizon: 360d
  tick: 2d
  instances:
    ethereum: {kind: proof-of-stake-chain}
    bridge:
      kind: multisig-bridge
      chain: ethereum
      signers: 15
      keyCompromise: 0.1 /yr
      keyRotation: 2 /yr
      commonCause: 0 /yr
      availability: 90 %
      outageTime: 1d
sweep:
  bridge.threshold: [8, 9, 10, 11, 12]
current: {bridge.threshold: 8}
across:
  bridge.keyCompromise: [0.2 /yr]
objectives:
  downtime: minimise bridge.downtime.mean
  waiting: {report: bridge.livenessCost.mean}
thresholds:
  - bridge.isCompromised.prob < 0.0001 %
rare: bridge.keysCompromised
