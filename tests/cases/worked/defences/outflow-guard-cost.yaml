# What do guardians cost in four days?
# Three regions at 3k USD a day cost 36k. At the second bridge, a theft starts on day 3. It shows in the sample that
# ends an hour later, and the guardians take two more hours. The remaining 21 h of pause cost 20k each, for a total of
# 456k.
# ordinary: guard-calm.guardCost 35900 36100
# shortage: guard-robbed.guardCost 440000 477000
version: 1
campaign: outflow-guard-cost
paths: 8
scenario:
  horizon: 4d
  tick: 30m
  stressTick: 30m
  instances:
    bridge-*: {kind: multisig-bridge, tvl: 300M USD, immutable: true, limit: token-bucket, bucketCapacity: 50M USD,
               bucketRate: 1000 USD/s, detectionTime: 365d, outflow: 100 USD/s, inflow: 100 USD/s, transferSize: 5k USD,
               availability: 100 %}
    bridge-calm: {}
    bridge-robbed: {}
    guard-*: {kind: outflow-guard, amount: 20M USD, reaction: 2h, hold: 3d, regionCost: 3k USD/d,
              pauseCost: 20k USD/h}
    guard-calm: {watched: bridge-calm, targets: bridge-calm}
    guard-robbed: {watched: bridge-robbed, targets: bridge-robbed}
  stress:
    - {at: 3d, shock: key-compromise, target: bridge-robbed}
objectives:
  answer: minimise guard-calm.guardCost.mean
