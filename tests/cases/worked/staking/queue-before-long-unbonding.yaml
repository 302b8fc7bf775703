# How long does it take to unstake if a short queue precedes three weeks of unbonding?
# A tenth of the stake queues, and 2 % may leave a day. The queue clears after -ln(0.9) / 2 % = 5.27 days. Tokens that
# are unbonding delay nobody. Over 20 days, a new request waits 5.27^2 / 2 / 20 = 0.69 days on average, plus 21.
# shortage: stake.exitDelay 1860000 1890000
version: 1
campaign: queue-before-long-unbonding
paths: 8
scenario:
  horizon: 20d
  tick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, issuance: 150, fees: 0 token, discountRate: 0 /yr,
            exitSensitivity: 0 /yr, saleImpact: 0, initialStake: 25M token, initialExitQueue: 2.5M token,
            exitLimit: 0.02 /d, unbondingTime: 21d, faultRate: 0 /yr}
objectives:
  answer: minimise stake.exitDelay.mean
