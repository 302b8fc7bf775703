# How much of Ann's 1.5M USD is liquidated after a cut of the threshold, if the pool holds 10M a side and never refills?
# Aave's keepers sell until the price is 1 / 1.05 of the oracle's: 10M * (sqrt(1.05) - 1) = 247k of ETH. That repays
# 235k, for a bonus of 11.8k. The other 1.265M stays liquidatable. The sale raises 241k, so keepers earn 5.8k.
# Compound absorbs the whole loan without a sale, and keeps 2M * (1 - 1 / 1.05) = 95.2k.
# shortage: aave.liquidated 223440 246960
# shortage: aave-book.liquidated 223440 246960
# shortage: aave.bonusPaid 11172 12348
# shortage: aave-book.bonusPaid 11172 12348
# shortage: aave.lateLiquidations 1239700 1290300
# shortage: aave-book.lateLiquidations 1239700 1290300
# shortage: aave.keeperProfit 5229 6391
# shortage: aave-book.keeperProfit 5229 6391
# shortage: aave.debt 3746200 3783800
# shortage: comet.liquidated 1485000 1515000
# shortage: comet-book.liquidated 1485000 1515000
# shortage: comet.bonusPaid 94286 96190
# shortage: comet-book.bonusPaid 94286 96190
version: 1
campaign: thin-pool
paths: 8
scenario:
  horizon: 2h
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    btc: {kind: gbm-market, spot: 40000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-pool: {kind: constant-product-venue, market: btc, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    thin-*: {kind: constant-product-venue, fee: 0 %, turnover: 0 /yr, liquidity: 20M USD, arbitrage: false,
      liquiditySpeed: 0 /yr}
    thin-aave: {market: eth}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: thin-aave, positions: {file: three-loans.csv,
      assets: assets.csv}, flashFee: 0 %, keeperMargin: 0 %, protocolFee: 0 %,
      assets: {WETH: {liquidationThreshold: 70 %}}}
    thin-aave-book: {market: eth}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed},
      routers: {ETH: thin-aave-book, BTC: btc-pool}, positions: {file: four-loans.csv, assets: assets.csv},
      flashFee: 0 %, keeperMargin: 0 %, protocolFee: 0 %, assets: {WETH: {liquidationThreshold: 70 %}}}
    thin-comet: {market: eth}
    comet: {kind: compound-lending, policy: passive, oracle: eth-feed, router: thin-comet,
      positions: {file: three-loans.csv, assets: assets.csv}, flashFee: 0 %, keeperMargin: 0 %,
      assets: {WETH: {liquidationThreshold: 70 %}}}
    thin-comet-book: {market: eth}
    comet-book: {kind: compound-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed},
      routers: {ETH: thin-comet-book, BTC: btc-pool}, positions: {file: four-loans.csv, assets: assets.csv},
      flashFee: 0 %, keeperMargin: 0 %, assets: {WETH: {liquidationThreshold: 70 %}}}
objectives:
  answer: minimise aave.liquidated.mean
