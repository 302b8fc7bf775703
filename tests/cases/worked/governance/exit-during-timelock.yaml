# What is left to steal after a timelock of 20 days?
# Owners withdraw 10 USD/s, which leaves 6.72M of 24M USD.
# shortage: dao.stolen 6.6e6 6.8e6
version: 1
campaign: exit-during-timelock
seed: 1
paths: 8
scenario:
  horizon: 30d
  tick: 2h
  stressTick: 2h
  instances:
    token: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: token, liquidity: 100M USD, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    dao: {kind: token-governance, turnoutSpread: 0, votingDelay: 1d, votingPeriod: 2d, timelock: 20d,
        exitLimit: 10 USD/s}
  stress:
  - at: 1h
    attack: vote-buying
    governance: dao
    market: token
    venue: pool
    budget: 50M USD
    dailyVolume: 100M tokens
    source: bought
    fixed: [at, source, margin, maxWait, buyImpact]
objectives: {checked: minimise dao.stolen.mean}
