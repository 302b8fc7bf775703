# Both configurations violate the limit equally. Expected: the one with the smaller loss is reported.
version: 1
campaign: dominated
seed: 1
paths: 256
scenario:
  horizon: 60d
  tick: 6h
  instances:
    bridge: {kind: multisig-bridge, signers: 5, threshold: 2, tvl: 100M USD, limit: none,
      bucketCapacity: 10M USD, bucketRate: 10M USD/d, immutable: true, keyCompromise: 10 /yr}
sweep:
  bridge.limit: [none, token-bucket]
objectives:
  robustness: minimise bridge.stolen.mean
limits:
  - bridge.isExploited.prob < 5 %
