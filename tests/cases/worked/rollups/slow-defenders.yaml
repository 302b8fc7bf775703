# What does a rollup of 1B USD lose when its defenders have too little time?
# The only watcher is present for 80 % of claims, and needs 12 hours on average, which is the whole window. It misses
# 0.2 + 0.8 / e = 49.4 % of the false claims, which come at 10 % a year and take half: 24.7M USD a year.
# The council needs 20 hours on average to freeze the other rollup, and has 20. It misses 0.1 + 0.9 / e = 43.1 % of the
# breaks, which come at 10 % a year and take half: 21.6M USD a year. Ten days cost 677k and 591k USD.
# shortage: optimistic.annualLoss 23500000 26000000
# shortage: optimistic.expectedLoss 635000 712000
# shortage: validity.annualLoss 20300000 22700000
# shortage: validity.expectedLoss 540000 620000
version: 1
campaign: slow-defenders
paths: 8
scenario:
  horizon: 10d
  tick: 6h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    council: {kind: security-council, keyCompromise: 0 /yr, commonCause: 0 /yr, missProbability: 10 %,
              reactionTime: 20h}
    fleet: {kind: prover-fleet}
    optimistic: {kind: optimistic-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr,
                 immutable: true, bugRate: 0 /yr, claimShare: 50 %, rationality: 0, commonCause: 0 %,
                 disputeErrorProbability: 0 %, censorshipOnset: 0 %, waitsForCensorship: false, griefRate: 0 /yr,
                 fraudRate: 20 %/yr, watchers: 1, watcherPresence: 80 %, detectionTime: 12h, window: 12h}
    validity: {kind: validity-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr, bugRate: 0 /yr,
               claimShare: 50 %, council: council, prover: fleet, executionDelay: 20h, fraudulentBlockRate: 100k /yr}
objectives:
  answer: minimise optimistic.expectedLoss.mean
  optimistic-figure: {report: optimistic.annualLoss}
  validity-figure: {report: validity.annualLoss}
