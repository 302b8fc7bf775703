# What do six confirmations cost depositors in 30 days, at 10 % a year?
# Little's law: 100 USD/s waits one hour.
# ordinary: desk.waitingCost 2219.18 3698.63
version: 1
campaign: deposits-in-transit
paths: 8
scenario:
  horizon: 30d
  tick: 1h
  instances:
    btc: {kind: proof-of-work-chain}
    desk: {kind: exchange-deposits, chain: btc, doubleSpends: 0 /yr, depositLimit: 50M USD}
objectives:
  desk-waitingcost: minimise desk.waitingCost.mean
