# How old is the price of an optimistic oracle after its chain halts from hour 11 to hour 21?
# The assertion of hour 10 settles at hour 21, and is replaced at hour 23. Until then, the price is older than six hours
# or its chain is down, so it is stale for twelve hours.
# shortage: oracle.staleTime 42000 44400
version: 1
campaign: optimistic-chain-halt
paths: 8
scenario:
  horizon: 2d
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market}
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    oracle: {kind: optimistic-oracle, chain: ethereum, market: eth, fraudRate: 0 /yr, griefRate: 0 /yr, staleAge: 6h}
  stress:
    - {at: 11h, shock: chain-halt, chain: ethereum, for: 10h}
objectives:
  answer: minimise oracle.staleTime.mean
