# Expected: Open RouteProfitable
# Votes cost 204k USD and take 100M USD, but no case stages the attack.
# Weaker: dao.honestVotes=1k tokens
version: 1
campaign: dao-without-attack
paths: 256
scenario:
  horizon: 20d
  tick: 2h
  stressTick: 1h
  instances:
    token: {kind: gbm-market, spot: 48 USD, volatility: 80 %/yr}
    venue: {kind: constant-product-venue, market: token, liquidity: 60M USD, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, treasury: 100M USD, honestVotes: 50k tokens, votingDelay: 2d, votingPeriod: 3d,
      guardians: 0, vetoThreshold: 4, detectionTime: 2d}
current: {dao.quorum: 40k tokens, dao.timelock: 2d}
limits: [dao.isCaptured.prob < 2 %]
