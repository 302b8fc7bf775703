# How far behind is a feed whose pushes take 20 minutes to land, while the price falls by 30 % in six hours?
# The log price falls by 0.099 % a minute, so a report leaves every 5.1 minutes, and 66 of them land in time. The
# published price is 20 to 25 minutes old: an error of 2.2 % on average and 2.5 % at most.
# shortage: feed.pushes 58 70
# shortage: feed.lag 0.02 0.024
# shortage: feed.lagMax 0.023 0.027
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
