# How much can be borrowed per dollar on average, if the lender is closed for 18 of 24 hours?
# The LTV of 50 % is on offer for a quarter of the day.
# shortage: aave.capitalEfficiency 0.12375 0.12625
version: 1
campaign: long-pause
paths: 8
scenario:
  horizon: 1d
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, oracle: eth-feed, router: eth-pool, cohorts: 8, ltv: 50 %, policy: top-up}
  stress:
    - {name: aave-pause, at: 2h, shock: pause, target: aave, for: 18h}
objectives:
  answer: minimise aave.capitalEfficiency.mean
