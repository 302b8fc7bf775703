# What is at risk when the token loses 90 % on day 10 of 30?
# A third of the stake falls from 16.7B USD to 1.67B, against 6B to steal, so it is uncovered for two thirds of the
# time. At 12 attacks a year, one comes in those 20 days with probability 48.2 %. The expected loss is 2.89B.
# A chain that nobody attacks has the faults of stake-in-calm.yaml. They cost 0.616M a day before the crash and a tenth
# of that after it, which is 7.39M in all.
# shortage: stake.isUncovered 0.65 0.69
# shortage: stake.isCorrupted 0.42 0.54
# shortage: stake.stolen 2.5e9 3.25e9
# shortage: stake.expectedLoss 2.6e9 3.2e9
# shortage: stake-spared.expectedFaults 7.1e6 7.7e6
version: 1
campaign: stake-after-crash
paths: 512
scenario:
  horizon: 30d
  tick: 12h
  stressTick: 12h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake*: {kind: validator-stake, market: eth, issuance: 150, fees: 0 token, discountRate: 0 /yr,
             exitSensitivity: 0 /yr, saleImpact: 0, unbondingTime: 7d, securedValue: 6B USD}
    stake: {attackRate: 12 /yr, faultRate: 0 /yr}
    stake-spared: {attackRate: 0 /yr}
  stress:
    - {at: 10d, shock: price-jump, market: eth, size: -90 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise stake.isUncovered.mean
