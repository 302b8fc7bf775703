# What does corruption cost if the stake can leave before the evidence arrives?
# A third of the stake is worth 16.67B USD. Exits are unlimited, and both unbonding and the mean proof take a day. The
# stake is caught with probability 63.2 %, which costs 10.5B. Bribes with a premium of 10 % are 11.6B.
# If only a third of the stake may leave in ten days, a token that leaves the queue after t days escapes with
# probability exp(-1 - t). That is about 4 % on average, so corruption costs 16.0B.
# shortage: stake.cost 10.3e9 10.8e9
# shortage: briber.expectedCost 11.3e9 11.9e9
# shortage: stake-queued.cost 15.5e9 16.4e9
version: 1
campaign: slow-evidence
paths: 8
scenario:
  horizon: 1d
  tick: 2h
  stressTick: 2h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    stake*: {kind: validator-stake, market: eth, issuance: 150, fees: 0 token, discountRate: 0 /yr,
             exitSensitivity: 0 /yr, saleImpact: 0, unbondingTime: 1d, evidenceTime: 1d, attackRate: 0 /yr,
             faultRate: 0 /yr}
    stake: {exitLimit: 100k /yr}
    stake-queued: {exitLimit: 0.04 /d}
  stress:
    - {name: briber, at: 2h, attack: validator-bribery, target: stake, budget: 20B USD}
objectives:
  answer: minimise stake.cost.mean
