# How long do deposits take if the exchange pauses?
# Deposits are paused for 2 of 4 days, and those wait one more day on average.
# shortage: desk.delay 35100 58500
version: 1
campaign: paused-deposits
paths: 8
scenario:
  horizon: 4d
  tick: 30m
  stressTick: 30m
  instances:
    btc: {kind: proof-of-work-chain}
    desk: {kind: exchange-deposits, chain: btc, doubleSpends: 0 /yr, depositLimit: 1B USD}
  stress:
    - {at: 1d, shock: pause, target: desk, for: 2d}
objectives:
  desk-delay: minimise desk.delay.mean
