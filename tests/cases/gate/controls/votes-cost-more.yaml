# Outvoting 5M tokens of 48 USD costs far more than the treasury of 1M USD, so no attack is needed.
version: 1
campaign: votes-cost-more
paths: 256
scenario:
  horizon: 20d
  tick: 2h
  stressTick: 1h
  instances:
    token: {kind: gbm-market, spot: 48 USD, volatility: 80 %/yr}
    venue: {kind: constant-product-venue, market: token, liquidity: 60M USD, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, treasury: 1M USD, honestVotes: 5M tokens, votingDelay: 2d, votingPeriod: 3d,
      guardians: 0, vetoThreshold: 4, detectionTime: 2d}
current: {dao.quorum: 40k tokens, dao.timelock: 2d}
limits: [dao.isCaptured.prob < 2 %]
