# Expected: Open RouteProfitable
# The voting token could be either market, so the votes have no price. Nothing tests the limit.
version: 1
campaign: dao-without-price
paths: 256
scenario:
  horizon: 20d
  tick: 2h
  stressTick: 1h
  instances:
    token: {kind: gbm-market, spot: 48 USD, volatility: 80 %/yr}
    eth: {kind: gbm-market}
    venue: {kind: constant-product-venue, market: token, liquidity: 60M USD, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, treasury: 100M USD, honestVotes: 50k tokens, votingDelay: 2d, votingPeriod: 3d,
      guardians: 0, vetoThreshold: 4, detectionTime: 2d}
current: {dao.quorum: 40k tokens, dao.timelock: 2d}
limits: [dao.isCaptured.prob < 2 %]
