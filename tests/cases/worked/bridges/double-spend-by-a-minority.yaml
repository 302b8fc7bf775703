# How likely is a double spend in ten days on a chain whose blocks cost almost nothing?
# A miner with 20 % of all hash power overtakes two confirmations with a probability of 20.8 % (Rosenfeld, 2014). One
# attempt is expected, so one succeeds with a probability of 1 - exp(-0.208) = 18.8 %. The theft takes the limit of 10M
# USD, and the desk then stays closed.
# ordinary: desk.isExploited 0.1598 0.2162
# ordinary: desk.expectedLoss 1692000 2068000
version: 1
campaign: double-spend-by-a-minority
paths: 1024
scenario:
  horizon: 10d
  tick: 6h
  instances:
    bitcoin: {kind: proof-of-work-chain, networkDelay: 0s, demandDeviation: 0, nativePrice: 1 USD, rentableHash: 0.25}
    desk: {kind: exchange-deposits, chain: bitcoin, confirmations: 2 blocks, doubleSpends: 36.5 /yr, inflow: 100k USD/d,
           pauseTime: 30d}
objectives:
  desk-isexploited: minimise desk.isExploited.mean
