# What does a pause of two hours in six cost, if ETH falls by 10 % and then to 1,400 USD during it?
# Ann's 1.5M USD and Bob's 1.15M wait until it ends. The outcome is then that of price-gap.yaml.
# Nobody can borrow for a third of the time. Maker's auctions have to raise 2.65M and the penalty of 5 %.
# shortage: aave.badDebt 163330 170000
# shortage: aave-book.badDebt 163330 170000
# shortage: aave.liquidated 2054200 2095800
# shortage: aave-book.liquidated 2054200 2095800
# shortage: aave.bonusPaid 28175 29325
# shortage: aave-book.bonusPaid 28175 29325
# shortage: aave.debt 1905800 1944200
# shortage: aave.shortfallShare 0.040834 0.0425
# shortage: aave-book.shortfallShare 0.032666 0.034
# shortage: aave-book.lossRate.WETH 0.040834 0.0425
# shortage: aave-book.lossRate.USDC 0.032666 0.034
# shortage: comet.badDebt 98000 102000
# shortage: comet-book.badDebt 98000 102000
# shortage: comet.liquidated 2623500 2676500
# shortage: comet-book.liquidated 2623500 2676500
# shortage: maker.liquidated 2623500 2676500
# shortage: comet.shortfallShare 0.0245 0.0255
# shortage: comet-book.shortfallShare 0.0196 0.0204
# shortage: comet-book.lossRate.WETH 0.0245 0.0255
# shortage: maker.badDebt 105280 118720
# shortage: maker.shortfallShare 0.02632 0.02968
# shortage: aave.lateLiquidations 2623500 2676500
# shortage: aave-book.lateLiquidations 2623500 2676500
# shortage: comet.lateLiquidations 2623500 2676500
# shortage: comet-book.lateLiquidations 2623500 2676500
# shortage: maker.lateLiquidations 2623500 2676500
# shortage: aave.capitalEfficiency 0.49 0.51
# shortage: comet.capitalEfficiency 0.49 0.51
# shortage: aave-book.capitalEfficiency 0.465 0.495
# shortage: comet-book.capitalEfficiency 0.465 0.495
# shortage: maker.capitalEfficiency 0.52263 0.54397
# shortage: maker.inAuction 2754700 2810300
# shortage: maker.auctionsOpen 1.98 2.02
version: 1
campaign: pause-that-ends
paths: 8
scenario:
  horizon: 6h
  tick: 10m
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
    - {name: aave-pause, at: 1h, shock: pause, target: aave, for: 2h}
    - {name: aave-book-pause, at: 1h, shock: pause, target: aave-book, for: 2h}
    - {name: comet-pause, at: 1h, shock: pause, target: comet, for: 2h}
    - {name: comet-book-pause, at: 1h, shock: pause, target: comet-book, for: 2h}
    - {name: maker-pause, at: 1h, shock: pause, target: maker, for: 2h}
    - {name: first, at: 90m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
    - {name: second, at: 2h, shock: price-jump, market: eth, size: -22.2222 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.badDebt.mean
