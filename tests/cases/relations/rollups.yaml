# An attacker censors the challenges of a fraudulent claim for the whole window.
# Weaker: rollup.watchers=1
# Weaker: rollup.window=6h
version: 1
campaign: rollups
paths: 16
scenario:
  horizon: 3d
  tick: 1h
  stressTick: 1h
  instances:
    chain: {kind: proof-of-stake-chain}
    rollup: {kind: optimistic-rollup, chain: chain, tvl: 300M USD, window: 1d, airgap: 12h, watchers: 3, bond: 1M USD,
        immutable: true}
  stress:
    - {name: censor, at: 1h, attack: challenge-censorship, target: rollup, budget: 500M USD, claim: 100M USD,
        defenderBudget: 1k USD, rational: false, fixed: all}
limits:
  - rollup.stolen.p50 < 10M USD
  - censor.victimLoss.p50 < 10M USD
  - rollup.annualLoss < 10B USD
  - rollup.pricedLoss < 10B USD
