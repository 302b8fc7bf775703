# What does a double spend cost an attacker who can rent only one and a half times the honest hash power?
# The private branch must outgrow 30 confirmations. It needs 31 blocks, and rarely a few more. A block earns 3.125
# tokens and 0.05 in fees, or 190.5k USD, and its hash power rents for 2.2 times that. 31.5 blocks cost 13.2M USD.
# shortage: thief.expectedCost 12000000 14500000
# shortage: thief.cost 12000000 14500000
version: 1
campaign: double-spend-rent
paths: 64
scenario:
  horizon: 1d
  tick: 10m
  stressTick: 10m
  instances:
    bitcoin: {kind: proof-of-work-chain, demandDeviation: 0, rentableHash: 1.5, networkDelay: 0s}
    deposits: {kind: exchange-deposits, chain: bitcoin, confirmations: 30 blocks, depositLimit: 100M USD,
               doubleSpends: 100k /yr}
  stress:
    - {name: thief, at: 1h, attack: double-spend, target: deposits, budget: 200M USD}
objectives:
  answer: minimise thief.expectedCost.mean
