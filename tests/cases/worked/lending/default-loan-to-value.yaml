# How much can be borrowed per dollar of ETH on Aave?
# The limit is the threshold of 83 % less the gap of 2.5 points.
# ordinary: aave.capitalEfficiency 0.80419 0.8058
version: 1
campaign: default-loan-to-value
paths: 8
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, oracle: eth-feed, router: eth-pool, cohorts: 8, policy: top-up}
objectives:
  answer: minimise aave.capitalEfficiency.mean
