# What do provers cost that finish few of their batches?
# Ten machines cost 120 USD, and finish 7.5 % of the day's 1440 batches. At about 11 USD a proof, the total is 1300 USD.
# shortage: fleet.provingCost 978 1629
version: 1
campaign: unproven-batches
paths: 8
scenario:
  horizon: 1d
  tick: 1m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    fleet: {kind: prover-fleet, chain: ethereum, breakRate: 0 /yr, provers: 10, batchInterval: 1m}
    rollup: {kind: validity-rollup, chain: ethereum, prover: fleet, immutable: true}
objectives:
  answer: minimise fleet.provingCost.mean
