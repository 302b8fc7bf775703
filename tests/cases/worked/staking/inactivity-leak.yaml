# How much stake burns while validators are offline for ten days?
# With 20 % offline, the chain still finalises, and nothing burns. With 60 %, an offline balance shrinks by the factor
# exp(-n^2 / 2^25) in n epochs. Ten days are 2,250 epochs, so 14.0 % of 60 % of 1B USD burn, or 84M.
# ordinary: few.leaked 0 0
# shortage: most.leaked 81000000 87000000
version: 1
campaign: inactivity-leak
paths: 8
scenario:
  horizon: 11d
  tick: 1h
  instances:
    coin: {kind: gbm-market, spot: 100 USD, volatility: 0 %/yr}
    few: {kind: validator-stake, market: coin, initialStake: 10M token, attackRate: 0 /yr, faultRate: 0 /yr}
    most: {kind: validator-stake, market: coin, initialStake: 10M token, attackRate: 0 /yr, faultRate: 0 /yr}
  stress:
    - {name: minor, at: 1h, shock: validators-offline, stake: few, share: 20 %, for: 10d}
    - {name: major, at: 1h, shock: validators-offline, stake: most, share: 60 %, for: 10d}
objectives:
  answer: minimise most.leaked.mean
