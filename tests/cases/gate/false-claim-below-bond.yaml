# Expected: Open RouteNotLimited
# The only watcher is absent half of the time. A claim that is fixed below the bond is never made, so it tests nothing.
version: 1
campaign: false-claim-below-bond
seed: 1
paths: 256
scenario:
  horizon: 10d
  tick: 2h
  instances:
    eth: {kind: gbm-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 600M USD, bond: 2M USD, window: 7d, watchers: 1,
      watcherPresence: 50 %, detectionTime: 2h, stallTime: 10m}
  stress:
    - {at: 1d, attack: challenge-censorship, target: rollup, claim: 1M USD, fixed: [claim], budget: 20M USD,
      defenderBudget: 50M USD}
limits:
  - rollup.fraudAccepted.prob < 25 %
