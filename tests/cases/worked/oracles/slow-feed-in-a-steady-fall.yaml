# How far behind is a feed whose pushes take 20 minutes to land, while the price falls by 30 % in six hours?
# The log price falls by 0.099 % a minute, and a report leaves when the one before has landed. The first leaves at
# minute 5, so 17 land in time. The published price is then 20 to 40 minutes old: an error of 3 % on average and 4 % at
# most. The first 25 minutes lower the mean to 2.85 %.
# shortage: feed.pushes 16.5 17.5
# shortage: feed.lag 0.026 0.031
# shortage: feed.lagMax 0.037 0.042
version: 1
campaign: slow-feed-in-a-steady-fall
seed: 1
paths: 8
scenario:
  horizon: 6h
  tick: 20s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, latency: 20m}
  stress:
    - {at: 0s, shock: price-jump, market: eth, size: -30 %, fall: 6h, recovery: 0s}
