# What does a rollup lose to a censor with 1M USD, if the window is a week?
# At 500 USD a block, the budget buys at most 2000 of the week's 50,400 blocks. The claim is refuted.
# ordinary: thief.victimLoss 0 1
version: 1
campaign: censoring-a-week
paths: 8
scenario:
  horizon: 10d
  tick: 1h
  stressTick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    rollup: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 0 /yr, window: 7d}
  stress:
    - {name: thief, at: 1h, attack: challenge-censorship, target: rollup, rational: false, repeat: false,
       budget: 1M USD, defenderBudget: 10M USD}
objectives:
  answer: minimise thief.victimLoss.mean
