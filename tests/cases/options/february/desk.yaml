# The real prices.csv and quotes.csv of 4 and 5 February 2026 are not in the repository. See docs/validation.md.
version: 1
campaign: desk
paths: 8
scenario:
  horizon: 41h
  tick: 30m
  instances:
    token: {kind: replay-market, spot: 76514.88 USD, series: {file: prices.csv}}
    feed: {kind: push-feed, market: token}
    surface: {kind: volatility-surface, market: token, quotes: {file: quotes.csv}}
    vault: {kind: option-vault, oracle: feed, surface: surface, positions: {file: desk.csv, quotes: quotes.csv}}
objectives:
  loss: minimise vault.lost.mean
