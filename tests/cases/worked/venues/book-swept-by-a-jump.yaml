# What do market makers lose if the price gaps down by 5 %, through all their bids?
# Bids of 25M USD lie on average 182 bps * 1.3 / 2.3 = 1.03 % below the old price. They all buy at 4 % above the new
# one, and lose 1M USD. No latency is short enough to escape a gap.
# shortage: slow.makerLoss 900000 1100000
# shortage: fast.makerLoss 900000 1100000
version: 1
campaign: book-swept-by-a-jump
seed: 1
paths: 8
scenario:
  horizon: 10m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    slow: {kind: order-book-venue, market: eth, makerLatency: 12s, turnover: 0 /yr, withdrawalByDrawdown: 0,
           withdrawalByVolatility: 0, spreadSensitivity: 0}
    fast: {kind: order-book-venue, market: eth, turnover: 0 /yr, withdrawalByDrawdown: 0, withdrawalByVolatility: 0,
           spreadSensitivity: 0}
  stress:
    - {at: 2m, shock: price-jump, market: eth, size: -5 %, fall: 0s, recovery: 0s}
