# What do the authors of false claims lose when the only watcher is present for 60 % of the claims?
# One small false claim comes a day, with a bond of 1M USD. In 20 days the watcher refutes 12, each within minutes.
# shortage: rollup.slashed 10700000 13000000
version: 1
campaign: bonds-past-an-absent-watcher
paths: 64
scenario:
  horizon: 20d
  tick: 30m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, immutable: true, bugRate: 0 /yr, rationality: 0,
             commonCause: 0 %, disputeErrorProbability: 0 %, censorshipOnset: 0 %, waitsForCensorship: false,
             griefRate: 0 /yr, fraudRate: 730 /yr, claimShare: 0.1 %, bond: 1M USD, watchers: 1,
             watcherPresence: 60 %, window: 1h, stallTime: 0s, detectionTime: 1m}
objectives:
  answer: minimise rollup.slashed.mean
