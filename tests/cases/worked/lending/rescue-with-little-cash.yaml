# What penalty does Ann avoid if she can repay only 10 % of her 1.5M USD after a fall of 10 %?
# Her health factor rises from 0.96 to 1.07. Keepers would have closed half of her debt, for a bonus of 37.5k.
# shortage: aave.penaltySaved 35625 39375
# shortage: aave.defended 148500 151500
# shortage: aave.bonusPaid 0 1
version: 1
campaign: rescue-with-little-cash
paths: 8
scenario:
  horizon: 1h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, policy: repay, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, responsiveShare: 100 %, reactionDelay: 0s, borrowerCash: 10 %}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.penaltySaved.mean
