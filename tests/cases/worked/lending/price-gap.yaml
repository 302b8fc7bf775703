# What do lenders lose when ETH gaps down by 30 % in a deep market?
# Ann owes 1.5M USD and Bob 1.15M, each against 1.4M. ETH backs 4M of loans, and the larger book has 5M in all.
# On Aave, Ann's collateral repays 1.4M / 1.05, and 166.7k is written off. Bob, at a health factor of 0.974, repays
# half. He pays a bonus of 5 % of 575k. Ann has no equity, so hers is part of the write-off.
# Compound absorbs both. It pays 1.5M for Ann's collateral and 1.4M / 1.05 for Bob's. It sells the 2.8M at a discount of
# 2.38 %, and is 100k short.
# Maker auctions both at 0.9914 of the market price, so Ann's collateral is 112k short. Bob's does not cover that.
# ordinary: aave.badDebt 163330 170000
# ordinary: aave-book.badDebt 163330 170000
# ordinary: aave.liquidated 2054200 2095800
# ordinary: aave-book.liquidated 2054200 2095800
# ordinary: aave.bonusPaid 28175 29325
# ordinary: aave-book.bonusPaid 28175 29325
# ordinary: aave.debt 1905800 1944200
# ordinary: aave.shortfallShare 0.040834 0.0425
# ordinary: aave-book.shortfallShare 0.032666 0.034
# ordinary: aave-book.lossRate.WETH 0.040834 0.0425
# ordinary: aave-book.lossRate.USDC 0.032666 0.034
# ordinary: comet.badDebt 98000 102000
# ordinary: comet-book.badDebt 98000 102000
# ordinary: comet.liquidated 2623500 2676500
# ordinary: comet-book.liquidated 2623500 2676500
# ordinary: maker.liquidated 2623500 2676500
# ordinary: comet.shortfallShare 0.0245 0.0255
# ordinary: comet-book.shortfallShare 0.0196 0.0204
# ordinary: comet-book.lossRate.WETH 0.0245 0.0255
# ordinary: maker.badDebt 105280 118720
# ordinary: maker.shortfallShare 0.02632 0.02968
version: 1
campaign: price-gap
paths: 8
scenario:
  horizon: 80m
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    btc: {kind: gbm-market, spot: 40000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-pool: {kind: constant-product-venue, market: btc, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed}, routers: {ETH: eth-pool,
      BTC: btc-pool}, positions: {file: four-loans.csv, assets: assets.csv}}
    comet: {kind: compound-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}}
    comet-book: {kind: compound-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed},
      routers: {ETH: eth-pool, BTC: btc-pool}, positions: {file: four-loans.csv, assets: assets.csv}}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}}
  stress:
    - {at: 30m, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.badDebt.mean
