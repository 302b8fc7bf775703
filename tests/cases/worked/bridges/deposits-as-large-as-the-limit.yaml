# How long does a deposit wait if each one needs the whole allowance?
# Deposits arrive at random every two days, and each blocks the next for a day. This is an M/D/1 queue at a load of a
# half, whose mean wait is twelve hours. Confirmations add one.
# shortage: desk.delay 39780 53820
version: 1
campaign: deposits-as-large-as-the-limit
paths: 64
scenario:
  horizon: 200d
  tick: 4h
  instances:
    bitcoin: {kind: proof-of-work-chain, networkDelay: 0s, demandDeviation: 0}
    desk: {kind: exchange-deposits, chain: bitcoin, doubleSpends: 0 /yr, capitalCost: 36.5 %/yr, inflow: 5M USD/d,
           depositSize: 10M USD, depositLimit: 10M USD}
objectives:
  desk-delay: minimise desk.delay.mean
