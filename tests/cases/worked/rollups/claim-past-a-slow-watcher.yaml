# How likely is a false claim to pass if the only watcher needs as long on average as the window lasts?
# The watcher is too late with a probability of 1 / e = 36.8 %.
# shortage: rollup.fraudAccepted 0.28 0.45
version: 1
campaign: claim-past-a-slow-watcher
paths: 256
scenario:
  horizon: 10h
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    rollup: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 0 /yr, window: 6h, watchers: 1, watcherPresence: 100 %, detectionTime: 6h, moves: 1}
  stress:
    - {name: thief, at: 1h, attack: challenge-censorship, target: rollup, rational: false, repeat: false,
       budget: 0 USD}
objectives:
  answer: minimise rollup.fraudAccepted.mean
