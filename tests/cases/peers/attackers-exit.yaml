# At 256 ETH per epoch, a third of the stake needs 203 days to leave, so nearly all of it is slashed.
# expect: stake.cost 1.15269e+07 1.175977e+07
version: 1
campaign: attackers-exit
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, faultRate: 0 /yr, saleImpact: 0, initialStake: 35M token}
objectives: {checked: minimise stake.cost.mean}
