# Market makers whose quotes follow a stale oracle through a crash.
# Weaker: trader.depth=4M USD/d
version: 1
campaign: options-arbitrage
paths: 16
scenario:
  horizon: 1d
  tick: 1h
  stressTick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth, heartbeat: 24h, deviation: 90 %}
    surface: {kind: volatility-surface, market: eth}
    trader: {kind: volatility-arbitrageur, market: eth, oracle: feed, surface: surface, depth: 2M USD/d}
  stress:
    - {name: crash, at: 1h, shock: price-jump, market: eth, size: -50 %, fall: 6h, recovery: 0s}
limits:
  - trader.makersLoss.p50 < 2M USD
