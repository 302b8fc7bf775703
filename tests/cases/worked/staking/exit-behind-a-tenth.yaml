# How long does it take to unstake?
# A tenth of the stake is ahead, and 62 % can leave in a year. That takes about 60 days.
# shortage: stake.exitDelay 3.88855e+06 6.48091e+06
version: 1
campaign: exit-behind-a-tenth
seed: 1
paths: 8
scenario:
  horizon: 4h
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, initialStake: 35M tokens, initialExitQueue: 3.5M tokens,
        faultRate: 0 /yr}
objectives: {checked: minimise stake.exitDelay.mean}
