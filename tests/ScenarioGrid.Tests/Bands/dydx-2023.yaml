# dYdX, November 2023: 38M USD of long positions in a small token were liquidated, and the insurance fund paid 9M USD.
# Positions that a thin order book cannot close still cause losses, so the fund pays over 9M USD at both depths. The
# market's daily volume is assumed.
version: 1
campaign: yfi
seed: 1
paths: 256
scenario:
  horizon: 12h
  tick: 30s
  instances:
    yfi: {kind: merton-jump-market, spot: 14500 USD, volatility: 150 %/yr, feedback: 100 %,
          dailyVolume: 300M USD}
    l2: {kind: proof-of-stake-chain}
    book: {kind: order-book-venue, market: yfi, liquidity: 2M USD}
    feed: {kind: push-feed, market: yfi}
    perp: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 67M USD, initialMargin: 10 %,
           maintenanceFraction: 50 %, initialInsuranceFund: 22.5M USD, leverage: 8, leverageSpread: 0.3,
           responsiveShare: 30 %}
  stress:
    - {at: 6h, shock: price-jump, market: yfi, size: -43 %, fall: 1h, recovery: 0s}
sweep:
  book.liquidity: [200k USD, 1M USD]
objectives:
  robustness: minimise perp.insuranceDraw.mean
  efficiency: minimise perp.marginPerNotional.mean
limits:
  - perp.insuranceDraw.p95 < 9M USD
