# What does a window of seven days cost in a month, and how long is the wait if payouts cannot keep up?
# Users withdraw 4M USD a day, so 28M are under way. At 5 %, 30 days cost 115k USD.
# If only 10 of these 46.3 USD a second are paid, payments start on day 7, and a request of day t is paid on day 7 +
# 4.63 t. It waits 7 + 3.63 t days, which is 61.4 days on average.
# ordinary: ample.lockedCost 110000 121000
# shortage: narrow.withdrawalDelay 5100000 5500000
version: 1
campaign: month-of-withdrawals
paths: 8
scenario:
  horizon: 30d
  tick: 2h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    ample: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
            bugRate: 0 /yr, window: 7d}
    narrow: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 0 /yr, window: 7d, exitCapacity: 10 USD/s}
objectives:
  answer: minimise ample.lockedCost.mean
