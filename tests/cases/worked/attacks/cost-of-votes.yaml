# What does it cost to outvote 600k tokens of 50 USD, when the pool holds only 200k?
# A buyer needs 606k tokens, worth 30.3M USD, and buys them in slices. It loses 6 % when the attack becomes public. On
# the way in and out it pays a fee of 0.3 % and about 0.25 % of impact. That is 7.1 %, or 2.15M.
# A briber pays 6 % of 30.3M, which is 1.82M.
# shortage: buyer.expectedCost 1.9e6 2.4e6
# shortage: buyer.capital 30e6 31e6
# shortage: briber.expectedCost 1.79e6 1.83e6
version: 1
campaign: cost-of-votes
paths: 8
scenario:
  horizon: 14d
  tick: 3h
  stressTick: 3h
  instances:
    token: {kind: gbm-market, spot: 50 USD, volatility: 0 %/yr}
    venue: {kind: constant-product-venue, market: token, liquidity: 20M USD, liquiditySpeed: 0 /yr, turnover: 0 /yr}
    dao-*: {kind: token-governance, treasury: 100M USD, honestVotes: 600k tokens, turnoutSpread: 0, votingDelay: 1d,
            votingPeriod: 3d, timelock: 2d}
    dao-bought: {}
    dao-bribed: {}
  stress:
    - {name: buyer, at: 0s, attack: vote-buying, governance: dao-bought, market: token, venue: venue, margin: 1 %,
       source: bought}
    - {name: briber, at: 0s, attack: vote-buying, governance: dao-bribed, market: token, venue: venue, margin: 1 %,
       source: bribed}
objectives:
  answer: minimise buyer.expectedCost.mean
