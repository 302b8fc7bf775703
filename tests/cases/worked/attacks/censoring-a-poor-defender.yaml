# What does it cost to censor a defender who has only 10k USD for tips?
# The defender needs one move, and offers all 10k USD in each of the window's 600 blocks. Outbidding it costs 6M USD,
# and with the bond of 1M the attacker needs 7M. An attacker who tries with 2M loses them and the bond: 3M USD.
# shortage: rich.expectedCost 5800000 6350000
# shortage: rich.cost 5700000 6400000
# shortage: rich.capital 6800000 7350000
# shortage: poor.cost 2850000 3050000
version: 1
campaign: censoring-a-poor-defender
paths: 8
scenario:
  horizon: 8h
  tick: 2m
  stressTick: 2m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    first: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
            fraudRate: 0 /yr, griefRate: 0 /yr, window: 2h, moves: 1, clockExtension: 0s, detectionTime: 0s,
            watcherPresence: 100 %, bond: 1M USD, censorshipOnset: 0 %, waitsForCensorship: false}
    second: {kind: optimistic-rollup, tvl: 2B USD, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, griefRate: 0 /yr, window: 2h, moves: 1, clockExtension: 0s, detectionTime: 0s,
             watcherPresence: 100 %, bond: 1M USD, censorshipOnset: 0 %, waitsForCensorship: false}
  stress:
    - {name: rich, at: 1h, attack: challenge-censorship, defenderBudget: 10k USD, resourceRatio: none, repeat: false,
       target: first}
    - {name: poor, at: 1h, attack: challenge-censorship, defenderBudget: 10k USD, resourceRatio: none, repeat: false,
       target: second, budget: 2M USD, rational: false}
objectives:
  answer: minimise rich.expectedCost.mean
