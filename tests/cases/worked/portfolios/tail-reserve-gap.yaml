# How much does a reserve for the worst 1 % of days tie up, and what does it leave uncovered in a fall of 20 %?
# A volatility of 10 % a year is 0.523 % a day. The worst 1 % of days lose 2.665 times that on average, or 1.39M of 100M
# USD. The fall exceeds it by 18.6M. A reserve for four days is 2.76M, and is 17.2M short although its period has not
# ended.
# shortage: daily.reserve 1362200 1417800
# shortage: daily.uncovered 18000000 19200000
# shortage: longer.uncovered 16600000 17800000
version: 1
campaign: tail-reserve-gap
paths: 8
scenario:
  horizon: 1d
  tick: 1h
  stressTick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
    daily: {kind: tail-reserve, market: eth}
    longer: {kind: tail-reserve, market: eth, period: 4d}
  stress:
    - {name: gap, at: 12h, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise daily.reserve.mean
