# What do market makers lose in an hour if their quotes are 12 s old?
# Each side holds 25M USD * (x / 201 bps)^1.3 within x of its best price. A move of x beyond the half-spread costs that
# amount times x / 2.3. Moves in 12 s have a deviation of 5.7 bps, and makers quote the mean absolute move of 4.6 bps as
# their half-spread. That gives a mean of 15 USD, 300 times.
# ordinary: book.makerLoss 3600 5500
version: 1
campaign: stale-quotes
seed: 1
paths: 16
scenario:
  horizon: 1h
  tick: 12s
  instances:
    eth: {kind: gbm-market}
    book: {kind: order-book-venue, market: eth, mode: shape, makerLatency: 12s, refillHalfLife: 0.01s, takerFee: 0 bps,
           turnover: 0 /yr, withdrawalByDrawdown: 0, withdrawalByVolatility: 0, spreadSensitivity: 0}
