# yaml-language-server: $schema=../examples/scenariogrid.schema.json
version: 1
campaign: lending-design
description: >-
  Which liquidation threshold, liquidation bonus, close factor and oracle deviation threshold should a lending market
  use to survive a day like Black Thursday? The sweep has 10,000 configurations. "scenariogrid balance" searches them
  adaptively instead of running them all.
seed: 20200313
paths: 64
scenario:
  horizon: 25h
  tick: 10m
  stressTick: 5m # Saves time in the large sweep. The means are within 3 % of those at one block, or negligible.
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 69 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas, referenceBaseFee: 12 gwei}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 80M USD, fee: 30 bps}
    feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1d}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 60M USD, initialUtilisation: 60 %,
             cohorts: 16, liquidationsPerBlock: 28, borrowersAdapt: true, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {at: 3h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 24h}
    - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
measures:
  cost: vaults.badDebt + vaults.bonusPaid + feed.pushCost
sweep:
  vaults.liquidationThreshold: {from: 62 %, to: 89 %, steps: 10}
  vaults.liquidationBonus: {from: 2 %, to: 11 %, steps: 10}
  vaults.closeFactor: {from: 10 %, to: 100 %, steps: 10}
  feed.deviation: [0.1 %, 0.15 %, 0.25 %, 0.5 %, 1 %, 1.5 %, 2 %, 3 %, 5 %, 10 %]
uncertainties:
  price-path.severity: [1.15]
  pool.liquidity: [50M USD]
current: {vaults.liquidationThreshold: 83 %, vaults.liquidationBonus: 6 %, vaults.closeFactor: 50 %, feed.deviation: 0.5 %}
change:
  vaults.liquidationThreshold: {step: 3 points}
labels:
  feed.deviation: Oracle deviation threshold
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise cost.mean
  # The price is assumed: the income from a point of LTV between two such crashes.
  ltv: {maximise: vaults.capitalEfficiency.mean, worth: 100k USD per point}
  loss: minimise vaults.badDebt.mean
limits:
  - vaults.badDebt.p90 < 1M USD
