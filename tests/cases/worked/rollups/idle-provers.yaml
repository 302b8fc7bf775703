# What does a rollup pay for its own provers on a day on which it is halted for 12 hours?
# The 400 machines cost 4800 USD whether they work or not. Their proofs pay no gas here.
# shortage: rollup.proofCost 4750 4850
version: 1
campaign: idle-provers
paths: 8
scenario:
  horizon: 1d
  tick: 30m
  stressTick: 30m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, provers: 400}
    rollup: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
             bugRate: 0 /yr}
  stress:
    - {at: 6h, shock: chain-halt, chain: rollup, for: 12h}
objectives:
  answer: minimise rollup.proofCost.mean
