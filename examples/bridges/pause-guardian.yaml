# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: pause-guardian
description: >-
  How sensitive should a bridge's outflow alarm be, given that false alarms have a cost too? Guardians pause the bridge
  when its outflow is abnormally high. A low alarm threshold stops attackers early but often blocks customers. Guardians
  in a single time zone are cheaper, but attackers can act while they are asleep.
seed: 20220323
paths: 2048
scenario:
  horizon: 180d
  tick: 1h
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    bridge:
      kind: multisig-bridge
      chain: ethereum
      market: eth
      signers: 9
      threshold: 5
      largestOrganisation: 4
      tvl: 300M USD
      limit: token-bucket
      bucketCapacity: 5M USD
      bucketRate: 1000 USD/s
      keyCompromise: 0.3 /yr
      keyRotation: 4 /yr
      detectionTime: 6d
      outflow: 300 USD/s
      inflow: 300 USD/s
      transferSize: 50k USD
    guard: {kind: outflow-guard, watched: bridge, targets: bridge, reaction: 1h, hold: 12h}
  stress:
    - {name: thieves, at: 30d, attack: bridge-key-compromise, target: bridge, addedBreachRate: 2 /yr, for: 120d, budget: 3M USD}
    - {at: 60d, shock: chain-halt, chain: ethereum, for: 5h}
measures:
  cost: bridge.stolen + bridge.keyCost + guard.guardCost
uncertainties:
  thieves.addedBreachRate: [4 /yr]
  guard.reaction: [3h]
sweep:
  guard.threshold: [6, 25, 100]
  guard.regions: [1, 3]
  bridge.keyRotation: [12 /yr, 26 /yr, 52 /yr]
current: {guard.threshold: 6, guard.regions: 1, bridge.keyRotation: 4 /yr}
objectives:
  cost: minimise cost.mean
  false-pauses: {report: guard.falsePauses.mean}
limits:
  - bridge.downtime.mean < 2d
  # This is 1 % of the value locked.
  - bridge.stolen.mean < 3M USD
labels:
  guard.threshold: Alarm threshold
  guard.regions: Guardians' time zones
