# How likely is a double spend in ten days on a chain whose blocks cost almost nothing?
# A miner with two thirds of all hash power always succeeds. One attempt is expected, so there is one with a probability
# of 1 - exp(-1) = 63.2 %. In simulated races, a miner with 60 % mines 10.8 blocks until the deposit has six
# confirmations and its branch has caught up. Each is worth 3.175 USD. The theft takes the limit of 10M USD, and the
# desk then stays closed.
# shortage: desk.isExploited 0.5372 0.7268
# shortage: desk.expectedLoss 5688000 6952000
# shortage: desk.securedValue 30.78 37.62
version: 1
campaign: double-spend-by-a-majority
paths: 1024
scenario:
  horizon: 10d
  tick: 6h
  instances:
    bitcoin: {kind: proof-of-work-chain, networkDelay: 0s, demandDeviation: 0, nativePrice: 1 USD, rentableHash: 2}
    desk: {kind: exchange-deposits, chain: bitcoin, confirmations: 6 blocks, doubleSpends: 36.5 /yr, inflow: 100k USD/d,
           pauseTime: 30d}
objectives:
  desk-isexploited: minimise desk.isExploited.mean
