# What do stakers and restakers face in a calm month?
# A yield of 150 / sqrt(stake) is the required 3 % at 25M tokens, or 50B USD. Nobody queues, so an exit takes 7 days. A
# third of the stake is 17 times the 1B that it could steal, so nobody attacks.
# A fault hits 15 % of the stake once in ten years. As on Ethereum, those validators lose three times that share, 45 %.
# That is 3.375B * 0.1 * 30 / 365 = 27.7M.
# Restakers with 5B lose 0.5 % a year to faults and earn 2 % of 100M: 23M a year, or 1.89M in the month.
# ordinary: stake.staked 24.8e6 25.1e6
# ordinary: stake.exitDelay 604000 610000
# ordinary: stake.isUncovered 0 0
# ordinary: stake.isCorrupted 0 0
# ordinary: stake.expectedLoss 0 10000
# ordinary: stake.expectedFaults 27e6 28.5e6
# ordinary: restaking.netLoss 1.8e6 2e6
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
