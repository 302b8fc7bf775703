# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: deposit-confirmations
description: >-
  How many confirmations should an exchange require before it credits a deposit of 10M USD? Chains fork by accident, and
  an attacker with enough hash power can reorganise the confirming blocks and double-spend. Very little of Bitcoin's
  hash power is for rent, but a mining pool could attack. An attack is most profitable with large deposits, with few
  confirmations, and after a crash, when miners have switched off and blocks are cheaper. Long waits drive customers
  away.
seed: 20130312
paths: 256
scenario:
  horizon: 45d
  tick: 2h
  instances:
    btc: {kind: merton-jump-market, spot: 60000 USD, volatility: 55 %/yr}
    eth: {kind: merton-jump-market, spot: 2500 USD}
    # NiceHash had 0.3 % of bitcoin's hash power for rent in March 2020 (Messari).
    bitcoin: {kind: proof-of-work-chain, market: btc, rentableHash: 0.003, accidentRate: 0.12 /yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, accidentRate: 0.3 /yr, accidentDepth: 7 blocks}
    # The only double spenders are the two attacks below, so there are no random ones.
    btc-desk: {kind: exchange-deposits, chain: bitcoin, inflow: 5M USD/d, depositSize: 10M USD, doubleSpends: 0 /yr}
    eth-desk: {kind: exchange-deposits, chain: ethereum, inflow: 5M USD/d, depositSize: 10M USD, depositLimit: 20M USD,
               doubleSpends: 0 /yr}
  correlations:
    - {between: [btc, eth], correlation: 0.8}
  stress:
    - {at: 5d, shock: price-jump, market: btc, size: -50 %, fall: 2d}
    - {name: miner, at: 10d, attack: double-spend, target: btc-desk, budget: 30M USD}
    - {name: staker, at: 10d, attack: double-spend, target: eth-desk, budget: 30M USD}
measures:
  cost: btc-desk.expectedLoss + btc-desk.waitingCost + eth-desk.expectedLoss + eth-desk.waitingCost
sweep:
  btc-desk.confirmations: [3 blocks, 6 blocks, 12 blocks, 24 blocks]
  btc-desk.depositLimit: [10M USD, 20M USD, 50M USD]
  eth-desk.confirmations: [12 blocks, 80 blocks, 120 blocks]
current: {btc-desk.confirmations: 3 blocks, btc-desk.depositLimit: 50M USD, eth-desk.confirmations: 12 blocks}
uncertainties:
  bitcoin.rentableHash: [0.001, 0.1]
  miner.otherDeposits: [20M USD]
  ethereum.accidentDepth: [32 blocks]
labels:
  btc-desk.confirmations: Bitcoin confirmations
  btc-desk.depositLimit: Bitcoin deposit limit
  eth-desk.confirmations: Ethereum confirmations
objectives:
  cost: minimise cost.mean
limits:
  - btc-desk.isExploited.prob < 2 %
  - eth-desk.isExploited.prob < 2 %
  - btc-desk.delay.mean < 12h
