# Whom does a cut of the threshold from 80 % to 70 % expose, and what can be lost if ETH fails?
# Ann owes 75 % of her collateral, Bob 57.5 % and Cy 34 %. Only Ann's 1.5M USD becomes liquidatable.
# The cap admits 6,000 ETH, or 12M USD. No loan may exceed the new threshold, so 70 % of it can be owed: 8.4M. With one
# pair of assets, Aave's LTV keeps its borrowGap of 5 points, which gives 7.8M.
# ordinary: aave.liquidatableAtStart 1498500 1501500
# ordinary: aave-book.liquidatableAtStart 1498500 1501500
# ordinary: comet.liquidatableAtStart 1498500 1501500
# ordinary: comet-book.liquidatableAtStart 1498500 1501500
# ordinary: maker.liquidatableAtStart 1498500 1501500
# ordinary: aave-book.liquidatableAtOnce 1498500 1501500
# ordinary: comet.liquidatableAtOnce 1498500 1501500
# ordinary: aave.failureLoss.WETH 7792200 7807800
# ordinary: aave-book.failureLoss.WETH 8391600 8408400
# ordinary: comet-book.failureLoss.WETH 8391600 8408400
# ordinary: maker.liquidatableAtOnce 1498500 1501500
# ordinary: maker.failureLoss.WETH 8391600 8408400
version: 1
campaign: threshold-cut
paths: 8
scenario:
  horizon: 10m
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    btc: {kind: gbm-market, spot: 40000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-pool: {kind: constant-product-venue, market: btc, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: wide-caps.csv}, assets: {WETH: {liquidationThreshold: 70 %}}}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed}, routers: {ETH: eth-pool,
      BTC: btc-pool}, positions: {file: four-loans.csv, assets: wide-caps.csv},
      assets: {WETH: {liquidationThreshold: 70 %}}}
    comet: {kind: compound-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: wide-caps.csv}, assets: {WETH: {liquidationThreshold: 70 %}}}
    comet-book: {kind: compound-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed},
      routers: {ETH: eth-pool, BTC: btc-pool}, positions: {file: four-loans.csv, assets: wide-caps.csv},
      assets: {WETH: {liquidationThreshold: 70 %}}}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: wide-caps.csv}, liquidationRatio: 1.4286}
objectives:
  answer: minimise aave.liquidatableAtStart.mean
  aave-book-liquidatableatonce: {report: aave-book.liquidatableAtOnce}
  comet-liquidatableatonce: {report: comet.liquidatableAtOnce}
  aave-failureloss-weth: {report: aave.failureLoss.WETH}
  aave-book-failureloss-weth: {report: aave-book.failureLoss.WETH}
  comet-book-failureloss-weth: {report: comet-book.failureLoss.WETH}
limits:
  - maker.liquidatableAtOnce < 1M USD
  - maker.failureLoss.WETH < 1M USD
