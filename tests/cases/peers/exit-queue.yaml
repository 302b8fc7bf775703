# Ethereum on 13 September 2025: a wait of 46.41 days (validatorqueue.com), plus 27.3 hours.
# expect: stake.exitDelay 3861640 4354616
version: 1
campaign: exit-queue
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, faultRate: 0 /yr, saleImpact: 0, initialStake: 35581283 token,
      initialExitQueue: 2673349 token}
objectives: {checked: minimise stake.exitDelay.mean}
