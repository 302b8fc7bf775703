# Expected: Open BufferExhausted
# A limit on the draw of an empty fund tests nothing. The positions and the fall follow POPCAT in
# November 2025, as reported by Arkham. The depth and the duration are assumed.
version: 1
campaign: empty-fund
paths: 80
scenario:
  horizon: 2h
  tick: 30s
  instances:
    token: {kind: gbm-market, spot: 0.21 USD, volatility: 150 %/yr}
    book: {kind: aggregator-venue, market: token, depthAt2Percent: 100k USD}
    feed: {kind: push-feed, market: token}
    perps: {kind: perpetual-margin, oracle: feed, router: book, positions: {file: data/perpetual-positions.csv},
            initialMargin: 10 %, maintenanceFraction: 50 %, initialInsuranceFund: 0 USD, initialBackstop: 400M USD}
  stress:
    - {at: 10m, shock: price-jump, market: token, size: -43 %, fall: 40m, recovery: 0s}
limits:
  - perps.insuranceDraw.p95 < 2M USD
