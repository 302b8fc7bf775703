# Long straddles, in a market whose volatility halves.
version: 1
campaign: long-options-calm
paths: 64
scenario:
  horizon: 2d
  tick: 30m
  instances:
    token: {kind: gbm-market, spot: 100000 USD, volatility: 48.5 %/yr}
    surface: {kind: volatility-surface, market: token, quotes: {file: quotes.csv}}
    feed: {kind: push-feed, market: token}
    desk: {kind: option-vault, oracle: feed, surface: surface, positions: {file: positions.csv, quotes: quotes.csv}}
  stress:
    - {at: 1h, shock: volatility, market: token, multiple: 0.5, for: 3d}
objectives:
  figure: minimise desk.lost.mean
limits:
  - desk.lost.p50 < 15 %
