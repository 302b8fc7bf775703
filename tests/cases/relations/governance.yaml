# An attacker buys a majority, and takes the treasury after the vote and the timelock.
# Weaker: dao.quorum=40k tokens
# Weaker: dao.timelock=1d
version: 1
campaign: governance
paths: 16
scenario:
  horizon: 30d
  tick: 6h
  stressTick: 6h
  instances:
    gov: {kind: gbm-market, spot: 48 USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: gov, liquidity: 2B USD, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, treasury: 100M USD, honestVotes: 200k tokens, quorum: 400k tokens, votingDelay: 2d,
      votingPeriod: 3d, timelock: 7d, guardians: 0}
  stress:
    - {name: buyer, at: 1d, attack: vote-buying, governance: dao, market: gov, venue: pool, budget: 100M USD,
        dailyVolume: 1M tokens, fixed: all}
limits:
  - dao.stolen.p50 < 10M USD
  - dao.isCaptured.prob < 40 %
  - buyer.victimLoss.p50 < 10M USD
