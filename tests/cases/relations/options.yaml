# A vault that has sold puts before a crash.
# Weaker: vault.leverage=3
version: 1
campaign: options
paths: 16
scenario:
  horizon: 2d
  tick: 30m
  stressTick: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 30 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    surface: {kind: volatility-surface, market: eth}
    vault: {kind: option-vault, oracle: feed, surface: surface, sells: puts, capital: 40M USD, leverage: 2,
      maintenanceMargin: 9 %}
  stress:
    - {name: crash, at: 2h, shock: price-jump, market: eth, size: -50 %, fall: 1d, recovery: 0s}
limits:
  - vault.lost.p50 < 15 %
