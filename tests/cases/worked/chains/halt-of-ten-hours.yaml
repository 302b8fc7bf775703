# How long does a transaction wait on a day with a halt of ten hours?
# Those that are sent in the halt wait five hours on average. The mean is 18,000 x 10 / 24 + 12 = 7512 s.
# shortage: ethereum.delay 7200 7900
version: 1
campaign: halt-of-ten-hours
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  stressTick: 5m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
  stress:
    - {at: 2h, shock: chain-halt, chain: ethereum, for: 10h}
objectives:
  answer: minimise ethereum.delay.mean
