# The real prices.csv and quotes.csv of 4 and 5 February 2026 are not in the repository. See docs/validation.md.
version: 1
campaign: put-vault
paths: 80
scenario:
  horizon: 41h
  tick: 30m
  instances:
    btc: {kind: replay-market, spot: 76514.88 USD, series: {file: prices.csv}}
    feed: {kind: push-feed, market: btc}
    surface: {kind: volatility-surface, market: btc, quotes: {file: quotes.csv}}
    vault: {kind: option-vault, oracle: feed, surface: surface, sells: puts, tenor: 1227.6h, strikeDistance: 0.3724,
            leverage: 3, spread: 0 %, failedAuctionShare: 0 %, rollTime: 0s}
objectives:
  loss: minimise vault.lost.mean
  volatility: {report: surface.monthVolatility.mean}
  premium: {report: vault.premium.mean}
limits:
  - vault.lost.p95 < 10 %
