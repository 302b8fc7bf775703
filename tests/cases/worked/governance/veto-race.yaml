# How often does a briber who is sure of the vote get past the guardians, and what is stolen?
# The proposal takes six days, and the guardians need six days on average to notice it. They miss it with probability
# exp(-1) = 36.8 %, and 100M USD are lost.
# If their mandate ends after three days, they miss it with probability exp(-0.5) = 60.7 %. Owners can rescue 10M a day
# in the timelock of two days, which leaves 80M to steal, or 48.5M on average.
# ordinary: dao-guarded.isCaptured 0.32 0.42
# ordinary: dao-guarded.stolen 32e6 42e6
# shortage: dao-lapsed.isCaptured 0.555 0.66
# shortage: dao-lapsed.stolen 44e6 53e6
version: 1
campaign: veto-race
paths: 768
scenario:
  horizon: 6.5d
  tick: 3h
  stressTick: 3h
  instances:
    token: {kind: gbm-market, spot: 50 USD, volatility: 0 %/yr}
    venue: {kind: constant-product-venue, market: token, liquidity: 20M USD, liquiditySpeed: 0 /yr, turnover: 0 /yr}
    dao-*: {kind: token-governance, treasury: 100M USD, honestVotes: 600k tokens, turnoutSpread: 0, votingDelay: 1d,
            votingPeriod: 3d, timelock: 2d, guardians: 8, availability: 100 %, detectionTime: 6d}
    dao-guarded: {}
    dao-lapsed: {guardianTerm: 3d, exitLimit: 10M USD/d}
  stress:
    - {name: first, at: 0s, attack: vote-buying, governance: dao-guarded, market: token, venue: venue, margin: 1 %,
       source: bribed}
    - {name: second, at: 0s, attack: vote-buying, governance: dao-lapsed, market: token, venue: venue, margin: 1 %,
       source: bribed}
objectives:
  answer: minimise dao-guarded.isCaptured.mean
