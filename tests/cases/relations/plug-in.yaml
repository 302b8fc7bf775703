# A guarantee from a plug-in, which pays ten days after a crash.
# Weaker: guarantee.floor=1800 USD
version: 1
campaign: plug-in
paths: 16
scenario:
  horizon: 20d
  tick: 6h
  stressTick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    guarantee: {kind: deferred-guarantee, market: eth, tokens: 1000 tokens, floor: 1500 USD, maxPayout: 1M USD,
      waitingPeriod: 10d}
  stress:
    - {name: crash, at: 1d, shock: price-jump, market: eth, size: -50 %, fall: 2d, recovery: 0s}
limits:
  - guarantee.payout.p50 < 100k USD
