# How long do deposits wait if they exceed the limit, or if the exchange pauses?
# 12M USD a day use up an allowance of 8M and its refill in two days. The queue then grows to 16M in four days, and the
# wait to two days. The mean is 16 hours, plus one for confirmations. 32M USD days in the queue and 3M for confirmations
# cost 0.1 % each.
# The second desk pauses for a day. A sixth of its 12M USD wait twelve hours longer, so the mean is three hours.
# shortage: desk.delay 58140 64260
# shortage: desk.waitingCost 33250 36750
# shortage: desk.queue 15360000 16640000
# shortage: paused.delay 10150 11450
# shortage: paused.waitingCost 1410 1590
version: 1
campaign: deposits-above-the-limit
paths: 32
scenario:
  horizon: 6d
  tick: 2h
  stressTick: 2h
  instances:
    bitcoin: {kind: proof-of-work-chain, networkDelay: 0s, demandDeviation: 0}
    desk: {kind: exchange-deposits, chain: bitcoin, doubleSpends: 0 /yr, capitalCost: 36.5 %/yr, inflow: 12M USD/d,
           depositSize: 10k USD, depositLimit: 8M USD}
    paused: {kind: exchange-deposits, chain: bitcoin, doubleSpends: 0 /yr, capitalCost: 36.5 %/yr, inflow: 2M USD/d,
             depositSize: 10k USD}
  stress:
    - {at: 1d, shock: pause, target: paused, for: 1d}
objectives:
  desk-delay: minimise desk.delay.mean
