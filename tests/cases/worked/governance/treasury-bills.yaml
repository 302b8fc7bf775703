# How many bills wait, if a council owes 100k USD a day for ten days?
# With signers at hand, only the bills of the last minute or so wait. A pause of two days leaves 200k. A limit of 150k
# plus 60k a day pays 750k and leaves 250k. A treasury of 700k leaves 300k. One of 1.5M ends with five days of funds.
# The limited treasury of 1.5M still holds 750k, but owes 250k of that, so it too has five days left.
# Seven signers rotate their keys twice a year for 50k each, which is 19.2k in ten days, paused or not.
# ordinary: fund-ready.unpaid 0 150
# shortage: fund-paused.unpaid 195000 205000
# shortage: fund-limited.unpaid 240000 262000
# shortage: fund-small.unpaid 297000 303000
# shortage: fund-ready.runway 425000 440000
# shortage: fund-limited.runway 425000 440000
# shortage: fund-paused.keyCost 19000 19400
version: 1
campaign: treasury-bills
paths: 8
scenario:
  horizon: 10d
  tick: 2h
  stressTick: 2h
  instances:
    fund-*: {kind: council-treasury, spending: 100k USD/d, availability: 100 %, keyCompromise: 0 /yr,
             commonCause: 0 /yr}
    fund-ready: {value: 1.5M USD}
    fund-paused: {}
    fund-limited: {value: 1.5M USD, limit: token-bucket, bucketCapacity: 150k USD, bucketRate: 60k USD/d,
                   immutable: true}
    fund-small: {value: 700k USD}
  stress:
    - {at: 3d, shock: pause, target: fund-paused, for: 2d}
objectives:
  answer: minimise fund-ready.unpaid.mean
