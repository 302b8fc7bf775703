# Whom does a cut of the threshold to 55 % expose while the lender is paused, and what can be lost if ETH fails?
# Ann owes 75 % of her collateral and Bob 57.5 %, together 2.65M USD. The pause only postpones their liquidation.
# The supply cap would allow 6.6M of loans, but the borrow cap is 5.5M. In the larger book, BTC backs 1M of that.
# shortage: aave.liquidatableAtStart 2647400 2652600
# shortage: aave-book.liquidatableAtStart 2647400 2652600
# shortage: comet.liquidatableAtStart 2647400 2652600
# shortage: comet-book.liquidatableAtStart 2647400 2652600
# shortage: maker.liquidatableAtStart 2647400 2652600
# shortage: aave.liquidatableAtOnce 2647400 2652600
# shortage: comet-book.liquidatableAtOnce 2647400 2652600
# shortage: comet.failureLoss.WETH 5494500 5505500
# shortage: aave-book.failureLoss.WETH 4495500 4504500
# shortage: comet-book.failureLoss.WETH 4495500 4504500
# shortage: maker.liquidatableAtOnce 2647400 2652600
# shortage: maker.failureLoss.WETH 5494500 5505500
version: 1
campaign: threshold-cut-with-tight-cap
paths: 8
scenario:
  horizon: 1h
  tick: 20m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    btc: {kind: gbm-market, spot: 40000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-pool: {kind: constant-product-venue, market: btc, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: tight-caps.csv}, assets: {WETH: {liquidationThreshold: 55 %}}}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed}, routers: {ETH: eth-pool,
      BTC: btc-pool}, positions: {file: four-loans.csv, assets: tight-caps.csv},
      assets: {WETH: {liquidationThreshold: 55 %}}}
    comet: {kind: compound-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: tight-caps.csv}, assets: {WETH: {liquidationThreshold: 55 %}}}
    comet-book: {kind: compound-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed},
      routers: {ETH: eth-pool, BTC: btc-pool}, positions: {file: four-loans.csv, assets: tight-caps.csv},
      assets: {WETH: {liquidationThreshold: 55 %}}}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: tight-caps.csv}, liquidationRatio: 1.818}
  stress:
    - {name: aave-pause, at: 0s, shock: pause, target: aave, for: 40m}
    - {name: aave-book-pause, at: 0s, shock: pause, target: aave-book, for: 40m}
    - {name: comet-pause, at: 0s, shock: pause, target: comet, for: 40m}
    - {name: comet-book-pause, at: 0s, shock: pause, target: comet-book, for: 40m}
    - {name: maker-pause, at: 0s, shock: pause, target: maker, for: 40m}
objectives:
  answer: minimise aave.liquidatableAtStart.mean
  aave-liquidatableatonce: {report: aave.liquidatableAtOnce}
  comet-book-liquidatableatonce: {report: comet-book.liquidatableAtOnce}
  comet-failureloss-weth: {report: comet.failureLoss.WETH}
  aave-book-failureloss-weth: {report: aave-book.failureLoss.WETH}
  comet-book-failureloss-weth: {report: comet-book.failureLoss.WETH}
limits:
  - maker.liquidatableAtOnce < 1M USD
  - maker.failureLoss.WETH < 1M USD
