# How long does a withdrawal wait when the parent chain halts for 12 hours every three days?
# A window of three days spans at most two of the four halts, so the longest wait is 4.05 days. Each halt costs 12 hours
# to the requests of 3.03 running days, and six hours to its own. The later three also catch the requests of the halt
# before. Over 16 days, the mean is 3.03 + (4 x 1.64 + 3 x 0.25) / 16 = 3.49 days.
# shortage: rollup.withdrawalDelayMax 343000 357000
# shortage: rollup.withdrawalDelay 295000 308000
version: 1
campaign: repeated-halts
paths: 8
scenario:
  horizon: 16d
  tick: 1h
  stressTick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, griefRate: 0 /yr, window: 3d}
  stress:
    - {name: halt-3, at: 3d, shock: chain-halt, chain: ethereum, for: 12h}
    - {name: halt-6, at: 6d, shock: chain-halt, chain: ethereum, for: 12h}
    - {name: halt-9, at: 9d, shock: chain-halt, chain: ethereum, for: 12h}
    - {name: halt-12, at: 12d, shock: chain-halt, chain: ethereum, for: 12h}
objectives:
  answer: minimise rollup.withdrawalDelayMax.mean
