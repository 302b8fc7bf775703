# What does the wait for confirmations cost in 30 days?
# By Little's law, 50 USD/s that wait ten blocks tie up 6,000 USD, at 5 % a year.
# ordinary: bridge.livenessCost 18.4932 30.8219
version: 1
campaign: network-in-transit
paths: 8
scenario:
  horizon: 30d
  tick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: liquidity-network-bridge, chain: ethereum, failureRate: 0 /yr, burst: 0, confirmations: 10 blocks}
objectives:
  bridge-livenesscost: minimise bridge.livenessCost.mean
