# Quotes on a market with constant volatility.
version: 1
campaign: constant-market
paths: 128
scenario:
  horizon: 2d
  tick: 30m
  instances:
    token: {kind: gbm-market, spot: 100000 USD, volatility: 48.5 %/yr}
    surface: {kind: volatility-surface, market: token, quotes: {file: quotes.csv}}
objectives:
  figure: minimise surface.monthVolatility.mean
