# How likely is a theft in ten days if a bug is exploited every ten days, and what is lost?
# The probability is 1 - 1 / e = 63.2 %. The 1B USD can be stolen only once, so the expected loss is 632M.
# ordinary: optimistic.fraudAccepted 0.57 0.69
# ordinary: optimistic.expectedLoss 560000000 705000000
# ordinary: validity.fraudAccepted 0.57 0.69
# ordinary: validity.expectedLoss 560000000 705000000
version: 1
campaign: frequent-bugs
paths: 512
scenario:
  horizon: 10d
  tick: 6h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr}
    optimistic: {kind: optimistic-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr,
                 immutable: true, bugRate: 36.5 /yr, fraudRate: 0 /yr}
    validity: {kind: validity-rollup, chain: ethereum, tvl: 1B USD, exitRate: 0 /yr, entryRate: 0 /yr, immutable: true,
               bugRate: 36.5 /yr, prover: fleet}
objectives:
  answer: minimise optimistic.fraudAccepted.mean
