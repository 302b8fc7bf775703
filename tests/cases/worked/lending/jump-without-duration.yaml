# What does a lender lose in a price jump that states no duration?
# ETH jumps to 950 USD. Collateral of 950k repays 950k / 1.1 of a debt of 900k, which leaves 36,364 USD.
# shortage: lender.badDebt 35800 36900
version: 1
campaign: jump-without-duration
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeBias: 0, nodeNoise: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
    lender: {kind: cdp-lending, oracle: feed, router: pool, rateSlope: 0 %/yr,
      positions: {file: one-large-loan.csv, assets: assets-with-low-threshold.csv}}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -52.5 %}
objectives:
  answer: minimise lender.badDebt.mean
