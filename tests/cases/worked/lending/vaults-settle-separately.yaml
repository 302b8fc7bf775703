# Does Bob's equity hide Ann's shortfall if their vaults are auctioned together, or are still on sale at the end?
# Each has 1.4M USD of ETH, and bidders pay the market price. Ann owes 1.5M, so Maker loses 100k. Bob owes 1.15M, pays a
# penalty of 57.5k and keeps the rest.
# shortage: maker.badDebt 99000 101000
# shortage: maker-slow.badDebt 99000 101000
# shortage: maker.bonusPaid 56925 58075
# shortage: maker-slow.bonusPaid 56925 58075
version: 1
campaign: vaults-settle-separately
paths: 8
scenario:
  horizon: 1h
  tick: 5m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, auction: flip, bidders: 100, bidMargin: 0 %}
    maker-slow: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool,
      positions: {file: three-loans.csv, assets: assets.csv}, auction: flip, bidders: 100, bidMargin: 0 %, bidTime: 6h}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -30 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise maker.badDebt.mean
