# The volatility triples for a day, which raises the value of the options that the vault has sold.
# status: Fail
# mean: v.drawdown 0.27 0.35
version: 1
campaign: control-live-surface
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
limits:
  - v.drawdown.mean < 22 %
