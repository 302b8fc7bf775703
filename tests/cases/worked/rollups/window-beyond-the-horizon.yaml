# What does a window of 28 days cost in a week?
# Users withdraw 4M USD a day, so 112M are under way from the start. At 5 %, a week costs 107k USD. Fast exits of 8.4M
# pay 28 days of interest and 5 bps: 36.4k USD.
# shortage: rollup.lockedCost 102000 113000
# shortage: rollup.fastExitFee 34500 38300
version: 1
campaign: window-beyond-the-horizon
paths: 8
scenario:
  horizon: 7d
  tick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    rollup: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 0 /yr, window: 28d}
objectives:
  answer: minimise rollup.lockedCost.mean
