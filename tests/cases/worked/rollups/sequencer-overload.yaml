# How long does a transaction wait when demand is twice the capacity of the sequencer?
# The sequencer serves in order of arrival, and users give up after 30 minutes on average. The queue settles where half
# of them give up before their turn, at a wait of 1800 x ln 2 = 1248 s. Half of 20 transactions a second are abandoned:
# 864k in a day, less the 18k that still wait.
# shortage: rollup.delay 1150 1300
# shortage: rollup.delayMax 1200 1300
# shortage: rollup.droppedTransactions 820000 870000
version: 1
campaign: sequencer-overload
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, griefRate: 0 /yr, capacityPerSecond: 1.5M gas, demandPerSecond: 3M gas}
objectives:
  answer: minimise rollup.delay.mean
