# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: deposit-confirmations
about: >-
  When may a venue credit a deposit of 10M USD? Chains split by accident, and who has hash power can undo the blocks that
  the venue waited for and spend the money twice. Of bitcoin's next to none is for rent, but a pool could turn. He does so
  where it pays: for large deposits, few confirmations, and after a crash, when miners have switched off and a block
  costs less. Who waits too long loses his customers.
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
    btc-desk: {kind: deposit-desk, chain: bitcoin, inflow: 5M USD/d, depositSize: 10M USD, doubleSpends: 0 /yr}
    eth-desk: {kind: deposit-desk, chain: ethereum, inflow: 5M USD/d, depositSize: 10M USD, depositLimit: 20M USD,
               doubleSpends: 0 /yr}
  correlations:
    - {between: [btc, eth], correlation: 0.8}
  stress:
    - {at: 5d, shock: price-jump, market: btc, size: -50 %, fall: 2d, recovery: 0s}
    - {name: miner, at: 10d, attack: double-spend, target: btc-desk, budget: 30M USD}
    - {name: staker, at: 10d, attack: double-spend, target: eth-desk, budget: 30M USD}
measures:
  loss: btc-desk.expectedLoss + eth-desk.expectedLoss
  cost: btc-desk.expectedLoss + btc-desk.waitingCost + eth-desk.expectedLoss + eth-desk.waitingCost
sweep:
  btc-desk.confirmations: [3 blocks, 6 blocks, 12 blocks, 24 blocks, 36 blocks, 48 blocks]
  btc-desk.depositLimit: [10M USD, 20M USD, 50M USD]
  eth-desk.confirmations: [12 blocks, 80 blocks, 120 blocks]
current: {btc-desk.confirmations: 3 blocks, btc-desk.depositLimit: 50M USD, eth-desk.confirmations: 12 blocks}
across:
  bitcoin.rentableHash: [0.001, 0.1]
  miner.otherDeposits: [20M USD]
  ethereum.accidentDepth: [32 blocks]
objectives:
  robustness: minimise cost.mean
  scalability: minimise btc-desk.delay.mean
thresholds:
  - btc-desk.isRobbed.prob < 2 %
  - eth-desk.isRobbed.prob < 2 %
  - loss.mean < 100k USD
  - btc-desk.delay.mean < 12h
