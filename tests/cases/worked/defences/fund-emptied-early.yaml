# What does the capital of a fund cost in 30 days, if a theft empties it after three?
# 20M USD at 12 % a year cost 19.7k in three days.
# shortage: fund.capitalCost 18700 20700
version: 1
campaign: fund-emptied-early
paths: 8
scenario:
  horizon: 30d
  tick: 1h
  stressTick: 1h
  instances:
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %}
    fund: {kind: insurance-fund, covered: [bridge], capital: 20M USD}
  stress:
    - {at: 3d, shock: bug-exploit, target: bridge}
objectives:
  answer: minimise fund.capitalCost.mean
