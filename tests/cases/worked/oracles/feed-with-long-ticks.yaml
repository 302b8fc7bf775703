# How far behind is a feed on a day with a volatility of 80 %, if it is simulated in ticks of ten minutes?
# The tick is no property of the feed. A random walk in blocks of 12 s, reported whenever it has moved by 0.5 % and
# published four blocks later, gives 63 pushes a day, a mean error of 0.19 % and a peak of 0.74 %.
# ordinary: feed.pushes 54 74
# ordinary: feed.lag 0.0015 0.0023
# ordinary: feed.lagMax 0.0056 0.0092
version: 1
campaign: feed-with-long-ticks
seed: 1
paths: 32
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 80 %/yr}
    feed: {kind: push-feed, market: eth, heartbeat: 1d}
