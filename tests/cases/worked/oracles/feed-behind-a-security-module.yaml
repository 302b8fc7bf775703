# How wrong is a feed behind a security module of one hour, if the price falls by 30 % at minute 90?
# The module reads the new price at minute 120 and publishes it at minute 180. An error of 0.357 lasts for 90 of 360
# minutes.
# shortage: feed.lag 0.083 0.095
# shortage: feed.lagMax 0.35 0.36
version: 1
campaign: feed-behind-a-security-module
seed: 1
paths: 8
scenario:
  horizon: 6h
  tick: 5m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, osmDelay: 1h}
  stress:
    - {at: 90m, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
