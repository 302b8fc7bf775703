# What initial margin does an exchange with an open interest of 200M USD require?
# Longs and shorts need 5 % of each side, which is 20M USD.
# ordinary: perps.requiredMargin 19999000 20001000
version: 1
campaign: perpetuals-required-margin
paths: 8
scenario:
  horizon: 1m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth}
    book: {kind: aggregator-venue, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 200M USD, leverage: 10, leverageSpread: 0,
            initialMargin: 5 %, bookInitialMargin: 5 %}
objectives:
  answer: minimise perps.requiredMargin.mean
