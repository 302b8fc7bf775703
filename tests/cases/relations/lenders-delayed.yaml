# Lenders with other liquidation mechanisms, whose oracle reports a crash late.
# Weaker: maker.debt=40M USD
version: 1
campaign: lenders-delayed
paths: 16
scenario:
  horizon: 3h
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    feed: {kind: push-feed, market: eth, osmDelay: 30m}
    pool: {kind: constant-product-venue, market: eth, liquidity: 4B USD}
    comet: {kind: compound-lending, oracle: feed, router: pool, debt: 20M USD, borrowCap: 21M USD, storeFront: 50 %,
      policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
    maker: {kind: maker-lending, oracle: feed, router: pool, debt: 20M USD, auction: clip, mintCapacity: 0 USD,
      policy: passive, cohorts: 8, initialInsuranceFund: 0 USD}
    troves: {kind: liquity-lending, oracle: feed, router: pool, debt: 20M USD, poolShare: 60 %, policy: passive,
      cohorts: 8, initialInsuranceFund: 0 USD, poolRefill: 12 /yr}
  stress:
    - {name: crash, at: 6m, shock: price-jump, market: eth, size: -55 %, fall: 15m, recovery: 0s}
limits:
  - comet.badDebtRealised.p50 < 200k USD
  - maker.badDebtRealised.p50 < 200k USD
  - troves.liquidated.p50 < 2M USD
