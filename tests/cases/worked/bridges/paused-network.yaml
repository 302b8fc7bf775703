# How long do transfers take if a large pool is paused for 36 of 96 hours?
# Three eighths of them wait 18 hours on average, and all wait two minutes for confirmations.
# shortage: bridge.delay 18315 30525
version: 1
campaign: paused-network
paths: 8
scenario:
  horizon: 4d
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: liquidity-network-bridge, chain: ethereum, failureRate: 0 /yr, burst: 0, confirmations: 10 blocks,
             liquidity: 1B USD}
  stress:
    - {at: 1d, shock: pause, target: bridge, for: 36h}
objectives:
  bridge-delay: minimise bridge.delay.mean
