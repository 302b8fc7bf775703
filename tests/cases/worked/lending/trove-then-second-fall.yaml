# How large is the shortfall if a trove that the stability pool cannot cover meets a second fall?
# Ann's trove is untouched at 1,800 USD. At 1,440 USD it has 1.44M USD of collateral for 1.5M of debt.
# shortage: liquity.peakBadDebt 58800 61200
version: 1
campaign: trove-then-second-fall
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeBias: 0, nodeNoise: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
    liquity: {kind: liquity-lending, oracle: feed, router: pool, poolShare: 40 %, coinVolatility: 0 %/yr,
      positions: {file: two-troves.csv, assets: trove-assets.csv}}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -10 %}
    - {at: 2h, shock: price-jump, market: eth, size: -20 %}
objectives:
  answer: minimise liquity.peakBadDebt.mean
