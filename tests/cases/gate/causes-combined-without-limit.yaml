# Expected: Open CauseNotLimited
# The fund bears either fall alone, and has no limit in the case with both.
# The smaller fund still pays all bad debt of the crash.
version: 1
campaign: safety-module-reduced
paths: 96
scenario:
  horizon: 1h
  instances:
    eth: {kind: gbm-market, spot: 1300 USD}
    dydx: {kind: gbm-market, spot: 1.5 USD}
    feed: {kind: push-feed, market: eth}
    book: {kind: order-book-venue, market: eth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 300M USD}
    fund: {kind: insurance-fund, covered: [perps], market: dydx, tokenShare: 100 %, capital: 60M USD}
  stress:
    - {name: crash, at: 10m, shock: price-jump, market: eth, size: -30 %, fall: 5m, recovery: 0s}
    - {name: tok, at: 5m, shock: price-jump, market: dydx, size: -99 %, fall: 5m, recovery: 0s}
  cases: {a: [crash], b: [tok], both: [crash, tok]}
limits: [fund.unpaid.p75 in a < 100k USD, fund.unpaid.p75 in b < 100k USD, fund.capitalCost.p75 in both < 1M USD]
