# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: pause-guardian
description: >-
  At which amount must an outflow alarm ring to contain the theft of a bridge's keys, given that false alarms have a
  cost too? A low amount stops the theft early, but bursts of honest withdrawals also reach it. Guardians in a single
  time zone are cheaper, but the theft can start while they are asleep. The withdrawals are generated, not real.
seed: 20220323
paths: 256
scenario:
  horizon: 30d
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
      council: owner
      tvl: 300M USD
      limit: token-bucket
      bucketCapacity: 5M USD
      bucketRate: 1000 USD/s
      detectionTime: 6d
      # A generated record with realistic bursts: 1M USD on a mean day, and 18M on the busiest.
      transfers: data/transfers.csv
    owner: {kind: security-council, signers: 12, threshold: 9}
    guard: {kind: outflow-guard, watched: bridge, targets: bridge, reaction: 1h, hold: 12h}
  stress:
    - {at: 10d, shock: chain-halt, chain: ethereum, for: 5h}
    # The theft starts at midnight, eight hours before guardians in a single time zone start work.
    - {name: keys, at: 26d, shock: key-compromise, target: bridge}
  cases:
    theft: [keys]
    ordinary-month: []
costs:
  # The keys are stolen in about 0.4 % of all months. The cost of the guard includes its false pauses.
  expected-loss: 0.4 % * bridge.stolen in theft
  guard-cost: guard.guardCost in ordinary-month
uncertainties:
  guard.reaction: [3h]
sweep:
  guard.amount: [2M USD, 7M USD, 20M USD]
  guard.regions: [1, 3]
current: {guard.amount: 2M USD, guard.regions: 1}
objectives:
  cost: minimise totalCost.mean
  false-pauses: {report: guard.falsePauses.mean in ordinary-month}
limits:
  # This is 10 % of the value locked.
  - bridge.stolen.p95 in theft < 30M USD
  - guard.falsePauses.mean in ordinary-month < 1
  # This figure ignores the guardian, so it counts every theft at its full size.
  - bridge.annualLoss < 27M USD
labels:
  guard.amount: Alarm amount
  guard.regions: Guardians' time zones
