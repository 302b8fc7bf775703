# What does the rotation of keys cost a council in 73 days, when some of them are stolen?
# One organisation holds four of twelve keys, and four others hold two each. Each of the five rotates twice a year for
# 50k USD, breached or not. A fifth of a year costs 100k USD.
# shortage: council.keyCost 99000 101000
version: 1
campaign: council-key-rotation
paths: 8
scenario:
  horizon: 73d
  tick: 1d
  stressTick: 1d
  instances:
    council: {kind: security-council, largestOrganisation: 4, keysPerOrganisation: 2}
  stress:
    - {at: 5d, shock: key-compromise, target: council, organisations: 2}
objectives:
  answer: minimise council.keyCost.mean
