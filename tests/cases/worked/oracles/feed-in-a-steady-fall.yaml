# How far behind is a feed while the price falls by 10 % in two hours, and how often does it push?
# The log price falls by 0.105, which is 21 thresholds of 0.5 %. The error rises from 0 to 0.5 % between reports. A
# report is 46 s old on arrival, which adds 0.07 %. So the mean is 0.32 % and the peak 0.57 %.
# ordinary: feed.pushes 19 22
# ordinary: feed.lag 0.0028 0.0036
# ordinary: feed.lagMax 0.0052 0.0063
version: 1
campaign: feed-in-a-steady-fall
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth}
  stress:
    - {at: 0s, shock: price-jump, market: eth, size: -10 %, fall: 2h, recovery: 0s}
