version: 1
campaign: gap-risk
description: >-
  Which multiplier keeps a CPPI vault at its floor when the price crashes while the chain is halted? A higher multiplier
  keeps more capital invested, but the vault cannot see the crash until the price feed resumes.
seed: 1992
paths: 512
scenario:
  horizon: 3d
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 70 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    vault: {kind: cppi-vault, market: eth, oracle: feed, capital: 1M USD, floor: 85 %}
  stress:
    - {at: 24h, shock: price-jump, market: eth, size: -35 %, fall: 6h}
    - {at: 25h, shock: chain-halt, chain: ethereum, for: 3h}
sweep:
  vault.multiplier: [2, 3, 4, 6]
  vault.rebalanceInterval: [10m, 4h]
objectives:
  robustness: minimise vault.shortfall.es99
  efficiency: maximise vault.exposure.mean
limits:
  - vault.shortfall.p95 < 5k USD
