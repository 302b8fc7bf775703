# Expected: Open PeakExceedsLimit
# The known backing holds only because the shortfall is concealed.
version: 1
campaign: custody-concealed
paths: 32
scenario:
  horizon: 40d
  tick: 5d
  stressTick: 5d
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    custodian: {kind: custodian, market: eth, liabilities: 1B USD, misappropriatedShare: 20 %, lossChasingRate: 0 /yr,
      proofInterval: 30d, verifyingShare: 0.1 %}
  stress:
    - {name: crash, at: 5d, shock: price-jump, market: eth, size: -60 %, fall: 20d, recovery: 0s}
limits: [custodian.knownBacking.p50 > 95 %]
