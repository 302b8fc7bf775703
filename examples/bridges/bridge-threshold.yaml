# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: bridge-threshold
description: >-
  How many of 19 signers should a transfer require, and what should the daily outflow limit be, when an attacker pays to
  steal keys? A low signature threshold makes theft likely, and a high outflow limit makes it large. A high threshold
  halts the bridge when signers are offline, and a low limit delays customers.
seed: 20220329
paths: 4096
scenario:
  horizon: 180d
  tick: 2h
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    bridge:
      kind: multisig-bridge
      chain: ethereum
      market: eth
      signers: 19
      threshold: 13
      largestOrganisation: 4
      tvl: 300M USD
      limit: governor
      dailyLimit: 10M USD
      keyCompromise: 0.2 /yr
      keyRotation: 6 /yr
      detectionTime: 3h
      outflow: 100 USD/s
      inflow: 100 USD/s
      transferSize: 50k USD
      availability: 92 %
      outageTime: 12h
  stress:
    - {at: 30d, attack: bridge-key-compromise, target: bridge, addedBreachRate: 3 /yr, for: 90d, budget: 2M USD}
    - {at: 60d, shock: chain-halt, chain: ethereum, for: 5h}
measures:
  cost: bridge.stolen + bridge.livenessCost
sweep:
  bridge.threshold: [7, 9, 11, 13, 15]
  bridge.dailyLimit: [8M USD, 12M USD, 15M USD, 30M USD]
current: {bridge.threshold: 9, bridge.dailyLimit: 30M USD}
labels:
  bridge.threshold: Signatures required
  bridge.dailyLimit: Daily outflow limit
objectives:
  cost: minimise cost.mean
limits:
  - bridge.isExploited.prob < 2 %
  - bridge.stolen.mean < 500k USD
  - bridge.delay.p95 < 6h
  - bridge.downtime.mean < 2d
