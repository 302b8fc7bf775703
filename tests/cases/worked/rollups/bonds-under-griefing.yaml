# How much is locked in disputes when griefers can afford only three challenges?
# A second challenge at the same time would add no delay, so they post one bond of 1M USD after the other.
# shortage: rollup.bondsLocked 999000 1001000
version: 1
campaign: bonds-under-griefing
paths: 8
scenario:
  horizon: 4d
  tick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, window: 1d, postInterval: 1h, bond: 100k USD, griefRate: 36500 /yr,
             griefBudget: 3.5M USD, challengeBond: 1M USD}
objectives:
  answer: minimise rollup.bondsLocked.mean
