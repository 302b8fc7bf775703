# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: rare-theft
description: >-
  How many of 15 signers must sign to keep the annual probability of theft with stolen keys below one in a million?
  Crude Monte Carlo cannot estimate so small a probability, so 'rareEvent' turns on importance splitting by the number of
  compromised keys. Failures that expose all keys at once are excluded, because no signature threshold prevents them.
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
      limit: both
      dailyLimit: 10M USD
      bucketCapacity: 5M USD
      bucketRate: 200 USD/s
sweep:
  bridge.threshold: [8, 9, 10, 11, 12]
current: {bridge.threshold: 8}
uncertainties:
  bridge.keyCompromise: [0.2 /yr]
objectives:
  downtime: minimise bridge.downtime.mean
  waiting: {report: bridge.livenessCost.mean}
limits:
  - bridge.isCompromised.prob < 0.0001 %
rareEvent: bridge.keysCompromised
labels:
  bridge.threshold: Signatures required
