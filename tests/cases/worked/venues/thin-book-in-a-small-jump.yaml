# What do market makers with 2M USD of asks lose if the price gaps up by 1 %, in ticks of ten minutes?
# The continuous book ends after its last level, at 201 bps. Asks of 2M USD * (99 / 201)^1.3 = 797k lie below the new
# price, by 99 bps / 2.3 on average. They lose 3430 USD, once.
# shortage: book.makerLoss 3100 3800
version: 1
campaign: thin-book-in-a-small-jump
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    book: {kind: order-book-venue, market: eth, liquidity: 4M USD, mode: shape, makerLatency: 2s, turnover: 0 /yr}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: +1 %, fall: 0s, recovery: 0s}
