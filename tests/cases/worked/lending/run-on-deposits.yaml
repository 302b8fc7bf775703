# How much waits for cash after a day's run on a pool that has lent 4M USD of 4.04M?
# Depositors fear a loss of 2 %, and so ask for 24 % a day of what they have not yet asked for. That is 4.04M * (1 -
# e^-0.24) = 862k, of which 40k is paid in the first hour.
# shortage: aave.withdrawalQueue 780900 863100
# shortage: aave.withdrawalsBlocked 0.94 1
version: 1
campaign: run-on-deposits
paths: 8
scenario:
  horizon: 1d
  tick: 20m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, rateElasticity: 0, initialUtilisation: 99 %, depositRunSpeed: 12 /d}
objectives:
  answer: minimise aave.withdrawalQueue.mean
