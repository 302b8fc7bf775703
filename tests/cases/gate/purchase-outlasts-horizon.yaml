# Expected: Open HorizonTooShort
# The votes are affordable, but take longer to buy than the horizon.
version: 1
campaign: purchase-outlasts-horizon
paths: 64
scenario:
  horizon: 30d
  tick: 4h
  stressTick: 4h
  instances:
    gov: {kind: gbm-market, spot: 48 USD, volatility: 5 %/yr, assetClass: major}
    pool: {kind: constant-product-venue, market: gov, liquidity: 10M USD, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, treasury: 20M USD, honestVotes: 200k tokens, quorum: 400k tokens, votingDelay: 2d,
      votingPeriod: 3d, timelock: 7d, guardians: 0}
  stress:
    - {name: buyer, at: 1d, attack: vote-buying, governance: dao, market: gov, venue: pool, budget: 100M USD,
        dailyVolume: 50k tokens, bribe: 100 %}
limits:
  - dao.stolen.p50 < 10M USD
