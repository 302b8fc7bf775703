# What do griefers lose when their budget does not cover all the challenges that they would like to make?
# They would challenge ten times a day, but 3.5M USD pay for only three bonds of 1M. All three are lost.
# shortage: rollup.griefBurn 2990000 3010000
version: 1
campaign: griefing-budget
paths: 8
scenario:
  horizon: 10d
  tick: 2h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, window: 1d, griefRate: 3650 /yr, griefBudget: 3.5M USD, challengeBond: 1M USD}
objectives:
  answer: minimise rollup.griefBurn.mean
