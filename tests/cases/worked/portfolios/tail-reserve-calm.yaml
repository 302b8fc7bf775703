# What does a reserve for the worst 1 % of days leave uncovered on an ordinary day?
# A volatility of 10 % a year is 0.523 % a day. A day exceeds the reserve of 2.665 times that with a chance of 0.4 %, and
# then by 0.16 % of 100M USD. That is about 600 USD on average.
# ordinary: daily.uncovered 0 5000
version: 1
campaign: tail-reserve-calm
paths: 256
scenario:
  horizon: 1d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 10 %/yr}
    daily: {kind: tail-reserve, market: eth}
objectives:
  answer: minimise daily.uncovered.mean
