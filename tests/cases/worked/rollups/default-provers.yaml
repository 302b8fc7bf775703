# What does the default fleet cost in a day?
# 300 machines cost 3600 USD. 144 proofs of about 250k gas at 22 gwei cost 1584 USD.
# ordinary: fleet.provingCost 4500 5800
version: 1
campaign: default-provers
paths: 8
scenario:
  horizon: 1d
  tick: 1m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    fleet: {kind: prover-fleet, chain: ethereum, breakRate: 0 /yr}
    rollup: {kind: validity-rollup, chain: ethereum, prover: fleet, immutable: true}
objectives:
  answer: minimise fleet.provingCost.mean
