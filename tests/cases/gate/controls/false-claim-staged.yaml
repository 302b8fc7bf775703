# Must pass.
# A false claim succeeds if all three watchers are absent, which happens one time in eight. The limit accepts one in four.
version: 1
campaign: false-claim-staged
seed: 1
paths: 256
scenario:
  horizon: 10d
  tick: 2h
  instances:
    eth: {kind: gbm-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 600M USD, bond: 2M USD, window: 7d, watchers: 3,
      watcherPresence: 50 %, detectionTime: 2h, stallTime: 10m, immutable: true}
  stress:
    - {at: 1d, attack: challenge-censorship, target: rollup, claim: 600M USD, budget: 20M USD, defenderBudget: 50M USD}
limits:
  - rollup.fraudAccepted.prob < 25 %
  - rollup.annualLoss < 13M USD
