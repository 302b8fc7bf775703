# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: bridge-threshold
description: >-
  Do more signatures or a different outflow limit reduce a bridge's losses? Beyond a few signatures, nearly all of the
  risk is that the keys are stolen together, and a high threshold halts the bridge when signers are offline. The signers
  apply a governor, so stolen keys bypass it. A token bucket in the contract binds them if others own the contract.
seed: 20220329
paths: 256
scenario:
  horizon: 30d
  tick: 2h
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, signers: 9, council: owner, dailyLimit: 20M USD,
             bucketCapacity: 20M USD, bucketRate: 20M USD/d, detectionTime: 3h, availability: 92 %, outageTime: 12h}
    owner: {kind: security-council, signers: 12, threshold: 9}
sweep:
  bridge.threshold: [2, 3, 5, 8]
  bridge.limit: [governor, token-bucket]
current: {bridge.threshold: 3, bridge.limit: governor}
uncertainties:
  bridge.keyCompromise: [0.2 /yr]
labels:
  bridge.threshold: Signatures required
  bridge.limit: Outflow limit
objectives:
  loss: minimise bridge.annualLoss.mean
limits:
  # These are 3 % and 10 % of the value locked.
  - bridge.annualLoss < 9M USD
  - bridge.quorumLoss < 30M USD
  - bridge.downtime.p90 < 4h
