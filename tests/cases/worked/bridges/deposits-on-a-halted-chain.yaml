# How long do deposits wait if the chain halts for three of six days?
# Half of the 12M USD wait 36 hours on average, and all wait an hour for confirmations. The mean is 19 hours, at 0.1 % a
# day.
# shortage: desk.delay 66350 70450
# shortage: desk.waitingCost 9215 9785
# shortage: desk.queue 5880000 6120000
version: 1
campaign: deposits-on-a-halted-chain
paths: 8
scenario:
  horizon: 6d
  tick: 4h
  stressTick: 4h
  instances:
    bitcoin: {kind: proof-of-work-chain, networkDelay: 0s, demandDeviation: 0}
    desk: {kind: exchange-deposits, chain: bitcoin, doubleSpends: 0 /yr, capitalCost: 36.5 %/yr, inflow: 2M USD/d,
           depositSize: 100 USD}
  stress:
    - {at: 1d, shock: chain-halt, chain: bitcoin, for: 3d}
objectives:
  desk-delay: minimise desk.delay.mean
