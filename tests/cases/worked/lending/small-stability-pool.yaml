# What does Ann lose if the stability pool holds only 1M USD of her debt of 1.5M?
# The other 500k moves to other borrowers. She forfeits all her collateral of 1.8M either way, and so loses 300k.
# shortage: liquity.bonusPaid 294000 306000
# shortage: liquity.liquidated 1485000 1515000
# shortage: liquity.redistributed 490000 510000
version: 1
campaign: small-stability-pool
paths: 8
scenario:
  horizon: 1h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    liquity: {kind: liquity-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}, poolShare: 25 %, coinVolatility: 0 %/yr,
      poolRefill: 12 /yr}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise liquity.bonusPaid.mean
