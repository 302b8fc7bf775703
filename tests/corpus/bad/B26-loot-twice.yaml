# Two sales that would each sell all the funds stolen from one bridge.
version: 1
campaign: b26-loot-twice
seed: 20200312
paths: 256
scenario:
  horizon: 10d
  tick: 1h
  instances:
    eth: {kind: gbm-market, spot: 3000 USD}
    pool: {kind: constant-product-venue, market: eth}
    bridge: {kind: multisig-bridge, market: eth, signers: 5, threshold: 2}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: one, at: 0h, attack: stolen-funds-sale, target: bridge, market: eth, venue: pool}
    - {name: two, at: 0h, attack: stolen-funds-sale, target: bridge, market: eth, venue: pool}
objectives:
  robustness: minimise bridge.stolen.mean
