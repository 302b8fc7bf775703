# Expected: Open RouteProfitable
# An attack with a severity of 0 stages nothing, although its budget is then below any price.
version: 1
campaign: dao-attack-switched-off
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
  stress:
  - {at: 1d, attack: vote-buying, governance: dao, market: token, venue: venue, budget: 100M USD, severity: 0,
     fixed: all}
current: {dao.quorum: 40k tokens, dao.timelock: 2d}
limits: [dao.isCaptured.prob < 2 %]
