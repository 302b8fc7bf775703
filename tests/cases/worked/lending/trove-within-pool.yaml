# What does Ann lose in recovery mode if the stability pool of 1.75M USD covers her trove of 1.5M?
# At 1,800 USD her ratio is 120 %. She gives up collateral worth 110 % of her debt, which includes the liquidator's share.
# ordinary: liquity.liquidated 1499000 1501000
# ordinary: liquity.bonusPaid 149000 151000
version: 1
campaign: trove-within-pool
paths: 8
scenario:
  horizon: 3h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, nodeBias: 0, nodeNoise: 0}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD}
    liquity: {kind: liquity-lending, oracle: feed, router: pool, poolShare: 70 %, coinVolatility: 0 %/yr,
      positions: {file: two-troves.csv, assets: trove-assets.csv}}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -10 %}
objectives:
  answer: minimise liquity.bonusPaid.mean
