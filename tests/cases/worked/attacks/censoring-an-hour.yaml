# What does a rollup of 300M USD lose to a censor with 900M, if the window is an hour?
# The defenders have only 100k USD. The claim of 1B passes, and takes all 300M.
# shortage: thief.victimLoss 295000000 305000000
version: 1
campaign: censoring-an-hour
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  stressTick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    rollup: {kind: optimistic-rollup, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 0 /yr, window: 1h, tvl: 300M USD}
  stress:
    - {name: thief, at: 1h, attack: challenge-censorship, target: rollup, rational: false, repeat: false,
       budget: 900M USD}
objectives:
  answer: minimise thief.victimLoss.mean
