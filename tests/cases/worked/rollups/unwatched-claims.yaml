# What does a rollup of 1B USD without watchers expect to lose, if a false claim comes every day?
# The first claim takes everything three days later, and the money can be stolen only once.
# shortage: rollup.expectedLoss 800000000 1200000000
version: 1
campaign: unwatched-claims
paths: 256
scenario:
  horizon: 12d
  tick: 3h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, slot: 60m}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr, immutable: true,
             bugRate: 0 /yr, rationality: 0, commonCause: 0 %, disputeErrorProbability: 0 %, censorshipOnset: 0 %,
             waitsForCensorship: false, griefRate: 0 /yr, fraudRate: 730 /yr, watchers: 0, window: 3d}
objectives:
  answer: minimise rollup.expectedLoss.mean
