# A custodian loses misappropriated funds in a crash, and its next proof of liabilities reveals that.
# Weaker: custodian.misappropriatedShare=40 %
version: 1
campaign: custody
paths: 16
scenario:
  horizon: 40d
  tick: 12h
  stressTick: 12h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 5 %/yr, assetClass: major}
    custodian: {kind: custodian, market: eth, liabilities: 1B USD, misappropriatedShare: 20 %, proofInterval: 30d,
      verifyingShare: 20 %}
  stress:
    - {name: crash, at: 1d, shock: price-jump, market: eth, size: -60 %, fall: 5d, recovery: 0s}
limits:
  - custodian.reserveShortfall.p50 < 50M USD
  - custodian.lost.p50 < 50M USD
