# What initial margin does an exchange with an open interest of 200M USD require?
# Longs and shorts need 20 % of each side, although they hold only 10 %, which is 80M USD.
# shortage: perps.requiredMargin 79999000 80001000
version: 1
campaign: perpetuals-required-margin-raised
paths: 8
scenario:
  horizon: 1m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth}
    book: {kind: aggregator-venue, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 200M USD, leverage: 10, leverageSpread: 0,
            initialMargin: 20 %, bookInitialMargin: 5 %}
objectives:
  answer: minimise perps.requiredMargin.mean
