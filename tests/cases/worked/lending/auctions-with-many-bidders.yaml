# Which share of lots goes for nothing if an auction draws four bidders on average?
# A lone bidder bids zero, and a lot without bidders is not sold. With a Poisson count, the share is 4 / (e^4 - 1).
# ordinary: maker.zeroBidShare 0.05968 0.08952
version: 1
campaign: auctions-with-many-bidders
paths: 16
scenario:
  horizon: 2h
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, auction: flip, bidders: 4, gasPolicy: dynamic, lotSize: 2 token}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise maker.zeroBidShare.mean
