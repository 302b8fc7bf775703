# Expected: Open CauseNotLimited
# The vault's loss is limited only in the calm case. It loses about 38M in the crash, but that is neither a theft nor
# bad debt.
version: 1
campaign: vault-limited-only-in-calm
paths: 96
scenario:
  horizon: 3d
  tick: 30m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 30 %/yr}
    feed: {kind: push-feed, market: eth}
    surface: {kind: volatility-surface, market: eth}
    vault: {kind: option-vault, oracle: feed, surface: surface, sells: puts}
  stress:
    - {name: fall, at: 6h, shock: price-jump, market: eth, size: -50 %, fall: 12h, recovery: 0s}
  cases: {calm: [], crash: [fall]}
limits:
  - vault.lost.p95 in calm < 15 %
  - vault.auctionDiscountLoss.p95 in crash < 1M USD
