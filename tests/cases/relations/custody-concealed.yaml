# A custodian conceals a shortfall for many months, because few customers verify its proofs.
# Weaker: custodian.misappropriatedShare=40 %
version: 1
campaign: custody-concealed
paths: 16
scenario:
  horizon: 600d
  tick: 5d
  stressTick: 5d
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    custodian: {kind: custodian, market: eth, liabilities: 1B USD, misappropriatedShare: 20 %, lossChasingRate: 0 /yr,
      proofInterval: 30d, verifyingShare: 0.1 %}
  stress:
    - {name: crash, at: 5d, shock: price-jump, market: eth, size: -60 %, fall: 20d, recovery: 0s}
limits:
  - custodian.lost.p50 < 50M USD
