# Must fail.
# Defenders need 1 USD for each 6.46 USD of the attacker (Arbitrum, Economics of Disputes in BoLD): 77M, not 5M USD.
version: 1
campaign: exhausted-defenders
seed: 1
paths: 128
scenario:
  horizon: 14d
  tick: 2h
  stressTick: 2h
  instances:
    ethereum: {kind: proof-of-stake-chain}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 1500M USD, window: 6.4d, airgap: 0s, watchers: 5,
      stallTime: 10m}
  stress:
    - {name: claim, at: 2h, attack: challenge-censorship, target: rollup, claim: 1500M USD, budget: 500M USD,
      defenderBudget: 5M USD, fixed: all}
limits:
  - rollup.fraudAccepted.prob < 5 %
