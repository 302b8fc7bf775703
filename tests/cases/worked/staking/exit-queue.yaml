# How long does it take to unstake behind a queue?
# Of 25M tokens, 10M queue to leave, and 5 % of the remaining stake may leave a day. The queue clears after ln(25 / 15)
# / 5 % = 10.2 days. Over the first four days, a new request waits 8.2 days on average, and unbonds for 2. The stake
# falls to 25M * exp(-0.2) = 20.5M. At 20 % a year, the first wait of 12.2 days is worth 0.667 %.
# shortage: stake.exitDelay 840000 925000
# shortage: stake.staked 20.2e6 20.7e6
# shortage: stake.leaving 9.8e6 10.1e6
# shortage: stake.discount 0.0063 0.007
version: 1
campaign: exit-queue
paths: 8
scenario:
  horizon: 4d
  tick: 2h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, issuance: 150, fees: 0 token,
            initialStake: 25M token, initialExitQueue: 10M token, exitLimit: 0.05 /d, unbondingTime: 2d, saleImpact: 0,
            faultRate: 0 /yr, attackRate: 0 /yr}
objectives:
  answer: minimise stake.exitDelay.mean
