# How likely is it that an optimistic oracle accepts a false price within two days?
# One false assertion is made a day, and those of the first 46 hours mature. Two prompt watchers, each present half of
# the time, miss a quarter: 1 - exp(-1.917 x 0.25) = 38.1 %. One watcher who needs four hours on average misses
# exp(-0.5) = 60.7 % in a window of two: 1 - exp(-1.917 x 0.607) = 68.7 %.
# ordinary: prompt.falseAccepted 0.32 0.445
# shortage: slow.falseAccepted 0.625 0.75
version: 1
campaign: optimistic-false-price
paths: 512
scenario:
  horizon: 2d
  tick: 30m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, slot: 2m}
    prompt: {kind: optimistic-oracle, chain: ethereum, market: eth, rationality: 0, commonCause: 0 %,
             disputeErrorProbability: 0 %, censorshipOnset: 0 %, waitsForCensorship: false, griefRate: 0 /yr,
             fraudRate: 730 /yr, watchers: 2, watcherPresence: 50 %, detectionTime: 0s}
    slow: {kind: optimistic-oracle, chain: ethereum, market: eth, rationality: 0, commonCause: 0 %,
           disputeErrorProbability: 0 %, censorshipOnset: 0 %, waitsForCensorship: false, griefRate: 0 /yr,
           fraudRate: 730 /yr, watchers: 1, watcherPresence: 100 %, detectionTime: 4h}
objectives:
  answer: minimise prompt.falseAccepted.mean
