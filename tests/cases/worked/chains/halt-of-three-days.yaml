# How long does a transaction wait when a chain halts for three days out of five?
# The first one waits three days. The mean is 1.5 x 3 / 5 = 0.9 days.
# shortage: ethereum.delay 75000 81000
# shortage: ethereum.delayMax 255000 263000
version: 1
campaign: halt-of-three-days
paths: 8
scenario:
  horizon: 5d
  tick: 30m
  stressTick: 30m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
  stress:
    - {at: 1d, shock: chain-halt, chain: ethereum, for: 3d}
objectives:
  answer: minimise ethereum.delay.mean
