# How long does an order book have no quotes?
# It is paused for an hour, and quotes at all other times.
# shortage: venue.timeWithoutQuotes 2700 4500
version: 1
campaign: paused-book
seed: 1
paths: 8
scenario:
  horizon: 3h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    venue: {kind: order-book-venue, market: eth}
  stress:
    - {at: 1h, shock: pause, target: venue, for: 1h}
