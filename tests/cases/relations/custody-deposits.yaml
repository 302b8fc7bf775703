# A miner reverses a deposit after the exchange has credited it.
# Weaker: desk.confirmations=6 blocks
version: 1
campaign: custody-deposits
paths: 16
scenario:
  horizon: 2d
  tick: 30m
  stressTick: 30m
  instances:
    chain: {kind: proof-of-work-chain, rentableHash: 3}
    desk: {kind: exchange-deposits, chain: chain, confirmations: 30 blocks, depositLimit: 10M USD, detectionTime: 1h,
      doubleSpends: 0 /yr}
  stress:
    - {name: miner, at: 1h, attack: double-spend, target: desk, budget: 500M USD, rational: false, fixed: all}
limits:
  - desk.stolen.p50 < 5M USD
  - miner.victimLoss.p50 < 5M USD
