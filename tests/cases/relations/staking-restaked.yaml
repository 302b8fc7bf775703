# A crash leaves restaked collateral worth less than the services that it secures.
# Weaker: services.restakedShare=1 %
version: 1
campaign: staking-restaked
paths: 16
scenario:
  horizon: 30d
  tick: 6h
  stressTick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    stake: {kind: validator-stake, market: eth, initialStake: 30M tokens, attackRate: 0 /yr}
    services: {kind: restaking-network, stake: stake, restakedShare: 10 %, value: 600M USD, operatorFaults: 10 /yr}
  stress:
    - {name: crash, at: 1d, shock: price-jump, market: eth, size: -95 %, fall: 2d, recovery: 0s}
limits:
  - services.stolen.p50 < 10M USD
