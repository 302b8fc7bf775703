# Expected: Open RouteNotLimited
# Nobody makes a false claim, so the limit holds although all watchers are absent half of the time.
version: 1
campaign: false-claim-not-staged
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
limits:
  - rollup.fraudAccepted.prob < 25 %
