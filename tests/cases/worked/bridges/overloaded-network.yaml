# What does waiting cost if the pool is always too small?
# A pool of 100k USD serves 13 of 50 USD/s. The queue averages 16M USD over ten days, at 5 % a year.
# shortage: bridge.livenessCost 16421.9 27369.9
version: 1
campaign: overloaded-network
paths: 8
scenario:
  horizon: 10d
  tick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: liquidity-network-bridge, chain: ethereum, failureRate: 0 /yr, burst: 0, confirmations: 10 blocks,
             liquidity: 100k USD}
objectives:
  bridge-livenesscost: minimise bridge.livenessCost.mean
