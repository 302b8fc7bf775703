# What do stakers and restakers face in a calm month?
# A fault hits 15 % of the stake once in ten years. As on Ethereum, those validators lose three times that share, 45 %.
# Stakers thus lose 0.675 % a year, and need 3.675 % to keep 3 %. A yield of 150 / sqrt(stake) pays that to 16.66M
# tokens, or 33.3B USD. Faults cost them 18.5M in the month. Nobody queues, so an exit takes 7 days. A third of the
# stake is 11 times the 1B that it could steal, so nobody attacks.
# Restakers with 3.33B lose 0.5 % a year to faults and earn 2 % of 100M: 14.7M a year, or 1.2M in the month.
# ordinary: stake.staked 16.5e6 16.7e6
# ordinary: stake.exitDelay 604000 610000
# ordinary: stake.isUncovered 0 0
# ordinary: stake.isCorrupted 0 0
# ordinary: stake.expectedLoss 0 10000
# ordinary: stake.expectedFaults 18e6 19e6
# ordinary: restaking.netLoss 1.15e6 1.27e6
version: 1
campaign: stake-in-calm
paths: 32
scenario:
  horizon: 30d
  tick: 12h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, issuance: 150, fees: 0 token, discountRate: 0 /yr,
            exitSensitivity: 0 /yr, saleImpact: 0, unbondingTime: 7d, securedValue: 1B USD}
    restaking: {kind: restaking-network, stake: stake, restakedShare: 10 %, value: 100M USD}
objectives:
  answer: minimise stake.staked.mean
