# Who pays for an account that is long in two markets, if ether gaps by 20 % and bitcoin by 10 %?
# Its 10M USD of ether lose 2M and its 5M of bitcoin 0.5M, against 1.5M of equity. Ether causes 0.8M of the missing 1M,
# and bitcoin 0.2M. With a fund of 3M, all 12.5M are sold. A fund of 0.6M pays for 60 %, and 5M are deleveraged. All
# accounts together have 15M of equity for 30M of positions.
# ordinary: large.badDebt 980000 1020000
# ordinary: large.insuranceDraw 980000 1020000
# ordinary: large.liquidated 12250000 12750000
# ordinary: large.lossRate.ETH 0.0784 0.0816
# ordinary: large.lossRate.BTC 0.0392 0.0408
# ordinary: large.capitalPerNotional 0.588 0.612
# shortage: small.badDebt 980000 1020000
# shortage: small.insuranceDraw 588000 612000
# shortage: small.adlLoss 392000 408000
# shortage: small.adlNotional 4900000 5100000
# shortage: small.liquidated 7350000 7650000
# shortage: small.lossRate.ETH 0.0784 0.0816
# shortage: small.lossRate.BTC 0.0392 0.0408
version: 1
campaign: perpetuals-cross-account
paths: 8
scenario:
  horizon: 1h
  tick: 30s
  stressTick: 30s
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    btc: {kind: gbm-market, spot: 50000 USD, volatility: 0 %/yr}
    btc-feed: {kind: push-feed, market: btc, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    btc-venue: {kind: aggregator-venue, market: btc, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    large: {kind: perpetual-margin, positions: {file: cross-accounts.csv, assets: two-markets.csv}, oracles: {ETH: feed,
            BTC: btc-feed}, routers: {ETH: venue, BTC: btc-venue}, initialInsuranceFund: 3M USD}
    small: {kind: perpetual-margin, positions: {file: cross-accounts.csv, assets: two-markets.csv}, oracles: {ETH: feed,
            BTC: btc-feed}, routers: {ETH: venue, BTC: btc-venue}, initialInsuranceFund: 600k USD}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
    - {name: btc-gap, at: 10m, shock: price-jump, market: btc, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise large.badDebt.mean
