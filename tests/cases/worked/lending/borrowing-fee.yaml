# What do Liquity's borrowers pay for new loans while redemptions have raised the fee to its maximum of 5 %?
# Loans elsewhere cost 100 % a year, so the debt of 4M USD grows by 4M / 730 = 5,479 in twelve hours. The fee is 274.
# shortage: liquity.borrowingFees 246.6 301.4
version: 1
campaign: borrowing-fee
paths: 8
scenario:
  horizon: 12h
  tick: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    liquity: {kind: liquity-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}, coinVolatility: 0 %/yr, initialBaseRate: 20 %,
      externalRate: 100 %/yr, minimumRatio: 1.1, poolRefill: 12 /yr}
objectives:
  answer: minimise liquity.borrowingFees.mean
