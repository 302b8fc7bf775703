# What do borrowers pay when 90 % of the deposits are lent?
# Aave charges 4 % and half of 60 %, or 34 %. Depositors get 34 % * 0.9 * 0.9, and the protocol 3.4 % of 5M USD a year.
# In two days, the debt grows by 9.3k. Compound charges 1.5 % + 0.8 * 3.5 % + 0.1 * 25 % = 6.8 %.
# shortage: aave-book.borrowRate 0.3366 0.3434
# shortage: aave-book.reserveRate.USDC 0.3366 0.3434
# shortage: aave-book.supplyRate 0.27265 0.27815
# shortage: aave-book.debt 5009000 5009600
# shortage: aave-book.borrowRate.USDC 0.33966 0.34034
# shortage: aave-book.maxBorrowRate.USDC 0.63936 0.64064
# shortage: aave-book.revenue.USDC 169830 170170
# shortage: comet.borrowRate 0.06732 0.06868
version: 1
campaign: rates-above-the-kink
paths: 8
scenario:
  horizon: 2d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    btc: {kind: gbm-market, spot: 40000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-pool: {kind: constant-product-venue, market: btc, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed}, routers: {ETH: eth-pool,
      BTC: btc-pool}, positions: {file: four-loans.csv, assets: scarce-cash.csv}, rateElasticity: 0}
    comet: {kind: compound-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}, rateElasticity: 0, initialUtilisation: 90 %}
objectives:
  answer: minimise aave-book.borrowRate.mean
  aave-book-borrowrate-usdc: {report: aave-book.borrowRate.USDC}
  aave-book-maxborrowrate-usdc: {report: aave-book.maxBorrowRate.USDC}
  aave-book-revenue-usdc: {report: aave-book.revenue.USDC}
