# How much does a liquidity network lose if demand exceeds its pool?
# The whole pool of 1M USD is in transit, and the first failure takes it. One occurs in ten days with a probability of 1
# - exp(-1) = 63.2 %.
# shortage: network.stolen 568800 695200
# shortage: network.expectedLoss 568800 695200
version: 1
campaign: failure-of-a-busy-pool
paths: 512
scenario:
  horizon: 10d
  tick: 4h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 36.5 /yr,
              liquidity: 1M USD, outflow: 50M USD/d, pauseTime: 30d}
objectives:
  network-stolen: minimise network.stolen.mean
