# Is Ann's trove of 1.5M USD liquidated in recovery mode if the stability pool holds 1M?
# At 1,800 USD the total ratio is 144 %, and hers is 120 %. Above 110 %, the pool must cover her whole debt, so she keeps
# her trove. Recovery mode lasts for the last two of three hours.
# shortage: liquity.liquidated 0 1
# shortage: liquity.recoveryMode 0.63 0.68
version: 1
campaign: trove-larger-than-pool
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
objectives:
  answer: minimise liquity.liquidated.mean
