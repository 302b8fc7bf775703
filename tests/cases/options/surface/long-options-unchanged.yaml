# Long straddles without a shock. The check of the horizon stops the market, which must not lower the surface.
version: 1
campaign: long-options-unchanged
paths: 64
scenario:
  horizon: 2d
  tick: 30m
  instances:
    token: {kind: gbm-market, spot: 100000 USD, volatility: 48.5 %/yr}
    surface: {kind: volatility-surface, market: token, quotes: {file: quotes.csv}}
    feed: {kind: push-feed, market: token}
    desk: {kind: option-vault, oracle: feed, surface: surface, positions: {file: positions.csv, quotes: quotes.csv}}
objectives:
  figure: minimise desk.lost.mean
limits:
  - desk.lost.p50 < 15 %
