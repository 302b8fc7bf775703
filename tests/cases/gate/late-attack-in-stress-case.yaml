# Expected: Open AttackNotTested
# The attack of the stress case wins the vote, but the timelock outlasts the horizon.
version: 1
campaign: late-attack-in-stress-case
seed: 1
paths: 48
scenario:
  horizon: 10d
  tick: 2h
  stressTick: 1h
  instances:
    token: {kind: gbm-market, spot: 48 USD, volatility: 80 %/yr}
    venue: {kind: constant-product-venue, market: token, liquidity: 60M USD, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, treasury: 100M USD, honestVotes: 600k tokens, votingDelay: 2d, votingPeriod: 3d,
      guardians: 0, timelock: 7d}
  stress:
  - {name: buyer, at: 1d, attack: vote-buying, governance: dao, market: token, venue: venue, budget: 1M USD,
      dailyVolume: 1M tokens}
limits: [dao.isCaptured.prob < 15 %]
uncertainties:
  buyer.budget: [100M USD]
