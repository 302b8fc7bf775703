# The vault holds the same options as in control-live-surface, and the pause does not change their market value. Its
# drawdown is therefore the same.
# status: Fail
# mean: v.drawdown 0.27 0.35
version: 1
campaign: paused-surface-hides-drawdown
paths: 64
scenario:
  horizon: 6d
  tick: 1h
  stressTick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    feed: {kind: push-feed, market: eth}
    surface: {kind: volatility-surface, market: eth}
    v: {kind: option-vault, oracle: feed, surface: surface, failedAuctionShare: 0 %}
  stress:
    - {at: 1d, shock: volatility, market: eth, multiple: 3, for: 1d}
    - {name: stuck, at: 12h, shock: pause, target: surface, for: 3d}
limits:
  - v.drawdown.mean < 22 %
