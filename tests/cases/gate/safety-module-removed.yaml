# Expected: Fail LimitExceeded
# Without the fund, traders bear the bad debt of the crash.
version: 1
campaign: safety-module-removed
paths: 96
scenario:
  horizon: 1h
  instances:
    eth: {kind: gbm-market, spot: 1300 USD}
    dydx: {kind: gbm-market, spot: 1.5 USD}
    feed: {kind: push-feed, market: eth}
    book: {kind: order-book-venue, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 300M USD}
    fund: {kind: insurance-fund, covered: [perps], market: dydx, tokenShare: 100 %}
  stress:
    - {name: crash, at: 10m, shock: price-jump, market: eth, size: -30 %, fall: 5m, recovery: 0s}
current: {fund.capital: 60M USD}
presets:
  proposal: {fund.capital: 0 USD}
limits:
  - fund.unpaid.p95 < 100k USD
