# An attacker steals a council's keys, and upgrades a rollup after the delay.
# Weaker: council.threshold=1
version: 1
campaign: rollups-council
paths: 16
scenario:
  horizon: 4d
  tick: 1h
  stressTick: 1h
  instances:
    chain: {kind: proof-of-stake-chain}
    prover: {kind: prover-fleet}
    council: {kind: security-council, upgradeDelay: 2d, missProbability: 100 %, reactionTime: 5h}
    rollup: {kind: validity-rollup, chain: chain, prover: prover, council: council, tvl: 300M USD, executionDelay: 3h}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: council}
limits:
  - rollup.stolen.p50 < 10M USD
  - council.stolen.p50 < 10M USD
  - rollup.annualLoss < 1B USD
