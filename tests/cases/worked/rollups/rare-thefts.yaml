# What do bugs, stolen keys, false claims and broken proofs cost a rollup of 1B USD?
# Bugs take everything at 1 % a year, and stolen upgrade keys at 2 %. The council never intervenes.
# False claims come at 10 % a year, and both watchers are absent for 4 % of them. The optimistic rollup loses 3.4 % a
# year, or 932k USD in ten days. The proofs of the other break at 5 % a year, so it loses 8 %, or 2.19M in ten days.
# ordinary: optimistic.annualLoss 33000000 34700000
# ordinary: optimistic.expectedLoss 890000 960000
# ordinary: validity.annualLoss 76000000 81500000
# ordinary: validity.expectedLoss 2100000 2260000
version: 1
campaign: rare-thefts
paths: 8
scenario:
  horizon: 10d
  tick: 6h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    council: {kind: security-council, keyCompromise: 0 /yr, commonCause: 2 %/yr, missProbability: 100 %}
    fleet: {kind: prover-fleet, breakRate: 5 %/yr}
    optimistic: {kind: optimistic-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr,
                 council: council, rationality: 0, commonCause: 0 %, disputeErrorProbability: 0 %,
                 censorshipOnset: 0 %, waitsForCensorship: false, griefRate: 0 /yr, fraudRate: 20 %/yr, watchers: 2,
                 watcherPresence: 80 %, window: 1d}
    validity: {kind: validity-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr,
               council: council, prover: fleet, fraudulentBlockRate: 100k /yr}
objectives:
  answer: minimise optimistic.expectedLoss.mean
  optimistic-figure: {report: optimistic.annualLoss}
  validity-figure: {report: validity.annualLoss}
