# How likely is a theft in 60 days if two bugs are exploited a year?
# The probability is 1 - exp(-2 x 60 / 365) = 28 %.
# ordinary: rollup.fraudAccepted 0.22 0.34
version: 1
campaign: bugs-in-sixty-days
paths: 512
scenario:
  horizon: 60d
  tick: 1d
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    rollup: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 2 /yr}
objectives:
  answer: minimise rollup.fraudAccepted.mean
