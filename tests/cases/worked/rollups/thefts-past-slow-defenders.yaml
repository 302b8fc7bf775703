# How likely is a theft in five days when the defenders have too little time?
# A false claim comes every four days, and those of the first 4.5 days mature. The only watcher misses 0.2 + 0.8 / e =
# 49.4 % of them. One succeeds with a probability of 1 - exp(-4.5 / 4 x 0.494) = 42.6 %.
# The proofs of the other rollup break once, and are forged at once. The council needs 20 hours on average and has 20,
# so it is too late with a probability of 0.1 + 0.9 / e = 43.1 %. The expected loss is 431M USD.
# shortage: optimistic.fraudAccepted 0.36 0.49
# shortage: validity.fraudAccepted 0.365 0.495
# shortage: validity.expectedLoss 365000000 495000000
version: 1
campaign: thefts-past-slow-defenders
paths: 512
scenario:
  horizon: 5d
  tick: 2h
  stressTick: 2h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, slot: 10m}
    council: {kind: security-council, keyCompromise: 0 /yr, commonCause: 0 /yr, missProbability: 10 %,
              reactionTime: 20h}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr}
    optimistic: {kind: optimistic-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr,
                 immutable: true, bugRate: 0 /yr, rationality: 0, commonCause: 0 %, disputeErrorProbability: 0 %,
                 censorshipOnset: 0 %, waitsForCensorship: false, griefRate: 0 /yr, fraudRate: 182.5 /yr, moves: 1,
                 watchers: 1, watcherPresence: 80 %, detectionTime: 12h, window: 12h}
    validity: {kind: validity-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr, bugRate: 0 /yr,
               council: council, prover: fleet, executionDelay: 20h, fraudulentBlockRate: 100k /yr}
  stress:
    - {at: 1d, shock: cryptanalysis, prover: fleet, for: 2d}
objectives:
  answer: minimise optimistic.fraudAccepted.mean
