# How far do keepers get in an hour with one liquidation per block?
# A fall of 10 % leaves 600 loans of 10k USD with collateral of 1.15 times the debt, so each is closed in full. An hour
# has 300 blocks, and keepers who need 12 s on average are in time for 1 - 1 / e of them. They close 1.896M in one
# unbroken series. Nearly all 6M waits at first.
# Aave's borrowers pay 5 % of that, and Compound's 5 % of 2.18M.
# shortage: aave.liquidated 1801200 1990800
# shortage: comet.liquidated 1801200 1990800
# shortage: maker.liquidated 1801200 1990800
# shortage: aave.bonusPaid 90060 99540
# shortage: comet.bonusPaid 103550 114450
# shortage: aave.debt 3980900 4227100
# shortage: aave.lateLiquidations 5850000 6010000
# shortage: aave.cascadeDuration 3420 3780
version: 1
campaign: scarce-block-space
paths: 8
scenario:
  horizon: 80m
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    aave: {kind: cdp-lending, liquidationThreshold: 80 %, oracle: eth-feed, router: eth-pool, policy: passive,
      debt: 6M USD, positionSize: 10k USD, cohorts: 4, ratioHigh: 1.28, liquidationsPerBlock: 1}
    comet: {kind: compound-lending, liquidationThreshold: 80 %, borrowFactor: 75 %, oracle: eth-feed, router: eth-pool,
      policy: passive, debt: 6M USD, positionSize: 10k USD, cohorts: 4, ratioHigh: 1.28, liquidationsPerBlock: 1}
    maker: {kind: maker-lending, liquidationRatio: 1.25, oracle: eth-feed, router: eth-pool, policy: passive,
      debt: 6M USD, positionSize: 10k USD, cohorts: 4, ratioHigh: 1.28, liquidationsPerBlock: 1}
  stress:
    - {at: 20m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise aave.liquidated.mean
