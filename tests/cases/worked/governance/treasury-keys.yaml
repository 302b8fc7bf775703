# How often are a council's keys stolen, and what loss should it expect in 60 days?
# A key is breached 0.1 times a year and replaced twice a year, so it is exposed 1/21 of the time. Exactly one of three
# is exposed 13.0 % of the time, and a second then falls at 0.2 a year. With 1 % of common causes, that is 3.6 % a year.
# If one organisation holds two keys that fall together, each of its breaches suffices: 9.5 % + 1 % a year.
# Common causes alone, at 10 % a year, strike with probability 1.63 % in 60 days and take 100M USD. Behind a limit, the
# thief gets 5M plus 200 USD a second for the 7 h until the pause, which is 10M.
# ordinary: fund-spread.keyTheftRate 0.034 0.038
# shortage: fund-concentrated.keyTheftRate 0.1 0.112
# ordinary: fund-open.expectedLoss 1.48e6 1.75e6
# shortage: fund-limited.expectedLoss 148000 180000
version: 1
campaign: treasury-keys
paths: 64
scenario:
  horizon: 60d
  tick: 1d
  instances:
    fund-*: {kind: council-treasury, value: 100M USD, spending: 0 USD/s, signers: 3, threshold: 2}
    fund-spread: {}
    fund-concentrated: {largestOrganisation: 2, correlation: 100 %}
    fund-open: {keyCompromise: 0 /yr, commonCause: 10 %/yr}
    fund-limited: {keyCompromise: 0 /yr, commonCause: 10 %/yr, immutable: true, limit: token-bucket,
                   bucketCapacity: 5M USD, bucketRate: 200 USD/s, detectionTime: 6h, responseTime: 1h}
objectives:
  answer: minimise fund-spread.keyTheftRate.mean
