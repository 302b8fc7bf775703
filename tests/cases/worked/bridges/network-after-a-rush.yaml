# How long does the last transfer of a rush wait for a small pool?
# A day of 500 USD/s is served at 1M USD per settlement, or about 126 USD/s. The rest takes 2.9 days.
# shortage: bridge.delayMax 188771 314619
version: 1
campaign: network-after-a-rush
paths: 8
scenario:
  horizon: 10d
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: liquidity-network-bridge, chain: ethereum, failureRate: 0 /yr, burst: 0, confirmations: 10 blocks,
             liquidity: 1M USD}
  stress:
    - {at: 1d, shock: bridge-run, bridge: bridge, multiple: 10, for: 1d}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
