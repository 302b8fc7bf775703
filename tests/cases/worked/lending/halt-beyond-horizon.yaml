# What is lost if the chain halts after one hour of four, and ETH then falls by 40 %?
# Nothing is liquidated. Ann owes 1.5M USD against 1.2M, so 300k is lost. Bob's 1.15M is unsafe, but covered.
# Maker's auction will raise 0.9914 of the market price, which adds 10.3k. Loans are available for a quarter of the
# time.
# shortage: aave.badDebt 294000 306000
# shortage: aave-book.badDebt 294000 306000
# shortage: comet.badDebt 294000 306000
# shortage: comet-book.badDebt 294000 306000
# shortage: maker.badDebt 304090 316510
# shortage: aave.liquidated 0 1
# shortage: aave-book.liquidated 0 1
# shortage: comet.liquidated 0 1
# shortage: comet-book.liquidated 0 1
# shortage: maker.liquidated 0 1
# shortage: aave.lateLiquidations 2623500 2676500
# shortage: aave-book.lateLiquidations 2623500 2676500
# shortage: aave.debt 3996000 4004000
# shortage: aave-book.lossRate.WETH 0.0735 0.0765
# shortage: comet-book.lossRate.WETH 0.0735 0.0765
# shortage: aave.capitalEfficiency 0.17812 0.19688
# shortage: comet.capitalEfficiency 0.17812 0.19688
# shortage: aave-book.capitalEfficiency 0.17338 0.19162
# shortage: comet-book.capitalEfficiency 0.17338 0.19162
# shortage: maker.capitalEfficiency 0.19 0.21
version: 1
campaign: halt-beyond-horizon
paths: 8
scenario:
  horizon: 4h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    btc: {kind: gbm-market, spot: 40000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-pool: {kind: constant-product-venue, market: btc, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    chain: {kind: proof-of-stake-chain}
    aave: {kind: cdp-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, chain: chain}
    aave-book: {kind: cdp-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed}, routers: {ETH: eth-pool,
      BTC: btc-pool}, positions: {file: four-loans.csv, assets: assets.csv}, chain: chain}
    comet: {kind: compound-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}, chain: chain}
    comet-book: {kind: compound-lending, policy: passive, oracles: {ETH: eth-feed, BTC: btc-feed},
      routers: {ETH: eth-pool, BTC: btc-pool}, positions: {file: four-loans.csv, assets: assets.csv}, chain: chain}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, chain: chain}
  stress:
    - {at: 1h, shock: chain-halt, chain: chain, for: 1d}
    - {at: 2h, shock: price-jump, market: eth, size: -40 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.badDebt.mean
