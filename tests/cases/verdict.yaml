# The current configuration fails and another one passes. Every output must report the status "fail".
version: 1
campaign: verdict
seed: 7
paths: 64
scenario:
  horizon: 2d
  tick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain}
    b: {kind: liquidity-network-bridge, chain: ethereum, outflow: 300 USD/s}
sweep:
  b.liquidity: [100k USD, 20M USD]
current: {b.liquidity: 100k USD}
uncertainties: {}
objectives:
  efficiency: minimise b.runningCost.mean
limits:
  - b.delay.mean < 1h
  - b.annualLoss < 1M USD
