# What do borrowers lose when ETH falls by 10 % in a deep market?
# Only Ann is unsafe: she owes 1.5M USD against 1.8M, a health factor of 0.96.
# Aave closes half, 750k, for a bonus of 37.5k. Compound absorbs all and credits 1.8M / 1.05, which costs her 85.7k.
# Maker raises 1.575M at the first price below the market, 1.2 * 0.99^19 = 0.9914 of it, which costs her 88.7k.
# New loans may reach 75 % of ETH and 65 % of BTC, which is about a quarter of the larger book. Maker lends up to 80 %.
# ordinary: aave.liquidated 742500 757500
# ordinary: aave-book.liquidated 742500 757500
# ordinary: aave.bonusPaid 36750 38250
# ordinary: aave-book.bonusPaid 36750 38250
# ordinary: aave.debt 3217500 3282500
# ordinary: aave-book.debt 4207500 4292500
# ordinary: comet.liquidated 1485000 1515000
# ordinary: comet-book.liquidated 1485000 1515000
# ordinary: maker.liquidated 1485000 1515000
# ordinary: comet.bonusPaid 84000 87428
# ordinary: comet-book.bonusPaid 84000 87428
# ordinary: maker.bonusPaid 84265 93135
# ordinary: aave.badDebt 0 1
# ordinary: aave-book.badDebt 0 1
# ordinary: comet.badDebt 0 1
# ordinary: comet-book.badDebt 0 1
# ordinary: maker.badDebt 0 1
# ordinary: aave.capitalEfficiency 0.74625 0.75375
# ordinary: comet.capitalEfficiency 0.74625 0.75375
# ordinary: aave-book.capitalEfficiency 0.72 0.735
# ordinary: comet-book.capitalEfficiency 0.72 0.735
# ordinary: maker.capitalEfficiency 0.796 0.804
version: 1
campaign: small-fall
paths: 8
scenario:
  horizon: 2h
  tick: 5m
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
    - {at: 30m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.liquidated.mean
