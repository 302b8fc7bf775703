# Two funds, and a reserve that is settled every four days.
# Weaker: balanced.weight=90 %
version: 1
campaign: portfolios
paths: 16
scenario:
  horizon: 5d
  tick: 2h
  stressTick: 2h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth}
    btc: {kind: gbm-market, spot: 60k USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
    btc-pool: {kind: constant-product-venue, market: btc, liquidity: 20B USD}
    balanced: {kind: balanced-portfolio, oracle: feed, router: pool, value: 10M USD, weight: 50 %, leverageLimit: 2}
    parity: {kind: risk-parity-portfolio, venues: [pool, btc-pool], value: 10M USD, weights: equal-weight,
      targetVolatility: 30 %/yr}
    reserve: {kind: tail-reserve, market: eth, position: 100M USD, period: 4d}
  stress:
    - {name: crash, at: 4h, shock: price-jump, market: eth, size: -60 %, fall: 1d, recovery: 0s}
limits:
  - balanced.lost.p50 < 15 %
  - parity.lost.p50 < 15 %
  - reserve.uncovered.p50 < 10M USD
