# How much is liquidated if 20 equal accounts share rows of the book, and a block has room for one?
# Each owes 156k USD against 180k, a health factor of 0.92. All are closed in full within four minutes, for a bonus of
# 5 %.
# shortage: aave.liquidated 3088800 3151200
# shortage: aave-book.liquidated 3088800 3151200
# shortage: aave.bonusPaid 154440 157560
# shortage: aave-book.bonusPaid 154440 157560
version: 1
campaign: merged-accounts
paths: 8
scenario:
  horizon: 1h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: equal-loans.csv,
      assets: assets.csv, rows: 8}, keeperLatency: 0s, liquidationsPerBlock: 1}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed}, routers: {ETH: eth-pool},
      positions: {file: equal-loans.csv, assets: assets.csv, rows: 8}, keeperLatency: 0s, liquidationsPerBlock: 1}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.liquidated.mean
