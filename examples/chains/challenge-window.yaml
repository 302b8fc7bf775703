# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: challenge-window
description: >-
  Is a challenge window of 7 days with two watchers safe, and if not, what is the smallest change that makes it safe? An
  attacker can bribe block builders to censor challenges, or make a false claim and hope that every watcher is absent.
  A longer window raises the bribes, but locks capital and delays withdrawals. The defenders have 1M USD for priority
  fees.
seed: 20240601
paths: 1024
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
      immutable: true
      airgap: 12h
      moves: 37
      stallTime: 10m
      watchers: 3
      # The watchers are assumed to be unpaid, and each misses one whole window in four. This is not an uptime, and it
      # decides the advice: two such watchers both miss 6 % of windows, but two at 95 % would miss 0.25 %.
      watcherPresence: 75 %
      detectionTime: 12h
      censorshipOnset: 0.0005
      censorshipEnd: 0.002
      censoredInclusion: 0.02
      fraudRate: 0.1 /yr
  stress:
    - {at: 9d, shock: gas-demand, chain: ethereum, multiple: 3, for: 4d}
    # Only approved proposers can claim, so the defenders cannot run out of bonds. The rollup template tests that route.
    - {at: 10d, attack: challenge-censorship, target: rollup, budget: 500M USD, claim: 500M USD,
       defenderBudget: 1M USD, resourceRatio: none}
uncertainties:
  challenge-censorship.budget: [1000M USD]
  challenge-censorship.claim: [800M USD]
  rollup.detectionTime: [18h]
sweep:
  rollup.window: [3d, 7d]
  rollup.watchers: [2, 3, 4, 5]
current: {rollup.window: 7d, rollup.watchers: 2}
labels:
  rollup.window: Challenge window
# Neither objective decides, so the recommendation is the smallest change that passes.
objectives:
  cost: {report: rollup.lockedCost.mean}
  delay: {report: rollup.withdrawalDelay.mean}
limits:
  - rollup.fraudAccepted.prob < 2 %
  # This is 3 % of the value locked. It accepts bugs, and claims that every watcher misses.
  - rollup.annualLoss < 45M USD
