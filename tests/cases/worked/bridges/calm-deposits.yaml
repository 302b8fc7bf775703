# How long does a deposit take, and what does that cost?
# Six blocks take an hour. 50M USD wait that long in ten days, at 0.1 % a day.
# ordinary: desk.delay 3528 3672
# ordinary: desk.waitingCost 2041 2125
version: 1
campaign: calm-deposits
paths: 32
scenario:
  horizon: 10d
  tick: 4h
  instances:
    bitcoin: {kind: proof-of-work-chain, networkDelay: 0s, demandDeviation: 0}
    desk: {kind: exchange-deposits, chain: bitcoin, doubleSpends: 0 /yr, capitalCost: 36.5 %/yr, inflow: 5M USD/d,
           depositSize: 10k USD}
objectives:
  desk-delay: minimise desk.delay.mean
