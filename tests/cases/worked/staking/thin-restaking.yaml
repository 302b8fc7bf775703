# What is the net loss in a month if 50M USD of stake secure services worth 1B?
# An attack on all services clearly pays, and comes once in ten years: 100M a year. Faults cost 0.25M, and the services
# pay 20M. That is 80.25M a year, or 6.6M in 30 days.
# shortage: restaking.netLoss 5.9e6 7.5e6
version: 1
campaign: thin-restaking
paths: 32
scenario:
  horizon: 30d
  tick: 12h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, issuance: 150, fees: 0 token, discountRate: 0 /yr,
            exitSensitivity: 0 /yr, saleImpact: 0, attackRate: 0 /yr, faultRate: 0 /yr}
    restaking: {kind: restaking-network, stake: stake, restakedShare: 0.1 %, value: 1B USD}
objectives:
  answer: minimise restaking.netLoss.mean
