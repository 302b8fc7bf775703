# What does a buyer of votes steal on average?
# Guardians who need 3 days on average miss a proposal that takes 5 with probability 18.9 %. That is 4.53M of 24M USD.
# ordinary: dao.stolen 3.39976e+06 5.66627e+06
version: 1
campaign: bought-votes-and-slow-guardians
seed: 1
paths: 1024
scenario:
  horizon: 7d
  tick: 3h
  stressTick: 3h
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, turnoutSpread: 0, votingDelay: 1d, votingPeriod: 2d, timelock: 2d, guardians: 8,
        availability: 100 %, detectionTime: 3d}
  stress:
  - at: 3h
    attack: vote-buying
    governance: dao
    market: token
    venue: pool
    budget: 50M USD
    dailyVolume: 100M tokens
    source: bought
    fixed: [at, source, margin, maxWait, buyImpact]
objectives: {checked: minimise dao.stolen.mean}
