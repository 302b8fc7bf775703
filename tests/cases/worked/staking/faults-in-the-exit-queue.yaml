# What do honest validators lose to faults while half of the stake is stuck in the exit queue?
# All 25M tokens, worth 50B USD, can still be slashed. A fault hits 2 % of them. A third would lose everything, so 2 %
# lose 6 % of their stake, which is 60M USD. Three faults in 30 days cost 180M.
# shortage: stake.slashed 160e6 200e6
version: 1
campaign: faults-in-the-exit-queue
paths: 256
scenario:
  horizon: 30d
  tick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake: {kind: validator-stake, market: eth, initialStake: 25M token, initialExitQueue: 12.5M token,
            exitLimit: 10 %/yr, issuance: 150, fees: 0 token, discountRate: 0 /yr, exitSensitivity: 0 /yr,
            saleImpact: 0, attackRate: 0 /yr, faultRate: 36.5 /yr, faultShare: 2 %}
objectives:
  answer: minimise stake.slashed.mean
