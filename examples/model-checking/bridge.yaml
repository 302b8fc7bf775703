version: 1
model: bridge
description: >-
  Can an optimistic bridge pay a fraudulent claim? A claim is paid after W steps unless one of n watchers challenges it.
  An attacker can censor a challenge C times. With HONEST = 1, at least one watcher is always online.
constants: {n: 3, W: 5, C: 4, HONEST: 1}
variables:
  claim: none | honest | fraud
  age: 0..W
  censored: 0..C
  on[n]: true
  paid: none | honest | fraud
define:
  watchers: "count(w in 1..n: on[w])"
actions:
  propose-honest: claim = none and paid = none -> claim = honest, age = 0
  propose-fraud: claim = none and paid = none -> claim = fraud, age = 0
  leave(w in 1..n): on[w] and (HONEST = 0 or watchers > 1) -> on[w] = false
  return(w in 1..n): not on[w] -> on[w] = true
  wait: claim = honest and age < W -> age = age + 1
  sleep: claim = fraud and age < W and watchers = 0 -> age = age + 1
  censor: claim = fraud and age < W and watchers > 0 and censored < C -> censored = censored + 1, age = age + 1
  object: claim = fraud and age < W and watchers > 0 -> claim = none, age = 0
  finish: claim != none and age = W -> paid = claim, claim = none, age = 0
never-enabled:
  sleep: HONEST = 1
  censor: C = 0
  leave: HONEST = 1 and n = 1
  return: HONEST = 1 and n = 1
invariants:
  sound: paid != fraud
leads-to:
  paid-out: claim = honest ~> paid = honest
  decided: claim = fraud ~> claim != fraud
fair:
  - [wait, sleep, censor, object]
  - [finish]
replay:
  step: 1d
  actions:
    censor: {attack: challenge-censorship, target: rollup, budget: 2000M USD, claim: 500M USD, defenderBudget: 100k USD}
    leave: {shock: gas-demand, chain: ethereum, multiple: 2, for: 1d}
  campaign:
    version: 1
    campaign: bridge-replayed
    paths: 64
    scenario:
      horizon: 20d
      tick: 30m
      instances:
        eth: {kind: gbm-market}
        ethereum: {kind: proof-of-stake-chain, market: eth}
        rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 1000M USD, window: 5d, watchers: 3, airgap: 3.5d}
    limits: [rollup.stolen.p90 < 1M USD]
