# What does the capital of an unused fund cost in 30 days?
# 20M USD at 12 % a year cost 197k.
# ordinary: fund.capitalCost 193314.8 201205.2
version: 1
campaign: fund-without-claims
paths: 8
scenario:
  horizon: 30d
  tick: 1h
  stressTick: 1h
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %}
    fund: {kind: insurance-fund, covered: [bridge], capital: 20M USD}
objectives:
  answer: minimise fund.capitalCost.mean
