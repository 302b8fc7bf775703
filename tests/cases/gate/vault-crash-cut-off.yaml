# Expected: Open HorizonTooShort
# The scenario ends an eighth of the way into a crash that breaches the limit.
version: 1
campaign: vault-crash-cut-off
seed: 1
paths: 40
scenario:
  horizon: 3d
  tick: 30m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD, volatility: 30 %/yr}
    feed: {kind: push-feed, market: eth}
    surface: {kind: volatility-surface, market: eth}
    vault: {kind: option-vault, oracle: feed, surface: surface, sells: puts}
  stress:
  - {name: crash, at: 66h, shock: price-jump, market: eth, size: -50 %, fall: 2d, recovery: 0s}
limits: [vault.lost.p75 < 15 %]
