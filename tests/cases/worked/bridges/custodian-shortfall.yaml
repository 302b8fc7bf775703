# What do customers lack after 40 days, and what do proofs every ten days cost?
# An honest custodian lacks nothing, and pays for four proofs of 100k USD.
# Another puts 200M into a token that halves on day 5, and lacks 100M. If all customers verify, the proof of day 10
# exposes it, and is its last. If nobody does, it takes another 12 * 100M * 30 / 365 = 98.6M until day 35. The token
# then halves again, which loses half of 198.6M, for a total of 199.3M.
# ordinary: custodian-honest.reserveShortfall 0 0
# ordinary: custodian-honest.runningCost 395000 405000
# shortage: custodian-caught.reserveShortfall 99e6 101e6
# shortage: custodian-caught.runningCost 95000 105000
# shortage: custodian-hidden.reserveShortfall 196e6 203e6
version: 1
campaign: custodian-shortfall
paths: 8
scenario:
  horizon: 40d
  tick: 6h
  stressTick: 6h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    custodian-*: {kind: custodian, market: eth, liabilities: 1B USD, proofInterval: 10d, leakRate: 0 /yr}
    custodian-honest: {misappropriatedShare: 0 %}
    custodian-caught: {verifyingShare: 100 %}
    custodian-hidden: {verifyingShare: 0 %}
  stress:
    - {name: first, at: 5d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {name: second, at: 35d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise custodian-honest.reserveShortfall.mean
