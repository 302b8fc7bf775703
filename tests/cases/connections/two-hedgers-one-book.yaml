# A hedged seller of puts loses in a fall, because it is short of gamma. If each hedger covered the whole delta, the
# vault would be short of the token and gain a fifth of its capital.
# mean: vault.lost 0.02 0.12
version: 1
campaign: two-hedgers-one-book
paths: 16
scenario:
  horizon: 1d
  tick: 15m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    feed: {kind: push-feed, market: eth}
    surface: {kind: volatility-surface, market: eth}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 1 bps}
    desk: {kind: option-market-maker, market: eth, surface: surface}
    vault: {kind: option-vault, oracle: feed, surface: surface, sells: puts, maintenanceMargin: 0 %, failedAuctionShare: 0 %}
    first: {kind: delta-hedger, book: vault, router: pool, interval: 15m}
    second: {kind: option-hedger, book: vault, desk: desk, router: pool, interval: 15m, hedgeRatio: 0 %}
  stress:
    - {at: 4h, shock: price-jump, market: eth, size: -25 %, fall: 12h}
