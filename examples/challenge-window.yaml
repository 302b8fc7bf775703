# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: challenge-window
description: >-
  How long must the challenge window of an optimistic rollup be, and how many watchers does it need, when an attacker
  bribes block builders to censor challenges? A longer window locks capital and delays withdrawals, so the best window
  is the shortest that outlasts the bribes, the bursts of censorship and the watchers' downtime. The defenders have 1M
  USD for priority fees. With half of that, no window in this sweep passes.
seed: 20240601
paths: 2048
scenario:
  horizon: 30d
  tick: 30m
  stressTick: 15m # The attack lasts for days, and shorter ticks give the same means.
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup:
      kind: optimistic-rollup
      chain: ethereum
      tvl: 1500M USD
      airgap: 12h
      moves: 37
      stallTime: 10m
      watchers: 3
      availability: 75 %
      detectionTime: 12h
      censorshipOnset: 0.0005
      censorshipEnd: 0.002
      censoredInclusion: 0.02
      fraudRate: 0.1 /yr
  stress:
    - {at: 9d, shock: gas-demand, chain: ethereum, multiple: 3, for: 4d}
    - {at: 10d, attack: challenge-censorship, target: rollup, budget: 500M USD, claim: 500M USD,
       defenderBudget: 1M USD}
uncertainties:
  challenge-censorship.budget: [1000M USD]
  challenge-censorship.claim: [800M USD]
  rollup.detectionTime: [18h]
sweep:
  rollup.window: [1d, 2d, 54h, 60h, 3d, 84h, 5d, 7d]
  rollup.watchers: [1, 2, 3, 5]
current: {rollup.window: 7d, rollup.watchers: 2}
objectives:
  robustness: minimise rollup.stolen.mean
  scalability: minimise rollup.withdrawalDelay.mean
  efficiency: minimise rollup.lockedCost.mean
limits:
  - rollup.fraudAccepted.prob < 2 %
  - rollup.withdrawalDelay.p95 < 7d
