# How far does an optimistic oracle lag a price that rises by 0.1 % an hour, and what do its watchers cost?
# One assertion follows another, and each takes two hours. The published price is two to four hours old, and lags by 0.3
# %, or 0.29 % if the rise begins with the run. Five watchers cost 822 USD in two days, paused or not.
# A pause from hour 11 to hour 21 keeps the price of hour 8. The next fresh one arrives at hour 23, so the age reaches
# 13 to 15 hours, and the price is halted or stale for twelve. The ages add up to about 210 square hours in 48: a lag of
# 0.44 %.
# ordinary: calm.lag 0.0027 0.0032
# ordinary: calm.watchingCost 815 829
# shortage: paused.watchingCost 815 829
# shortage: paused.lag 0.004 0.0048
# shortage: paused.age 46000 55000
# shortage: paused.staleTime 41200 45200
version: 1
campaign: optimistic-rising-price
paths: 8
scenario:
  horizon: 2d
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr, drift: 8.76 /yr}
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    calm: {kind: optimistic-oracle, chain: ethereum, market: eth, fraudRate: 0 /yr, griefRate: 0 /yr}
    paused: {kind: optimistic-oracle, chain: ethereum, market: eth, fraudRate: 0 /yr, griefRate: 0 /yr, staleAge: 6h}
  stress:
    - {at: 11h, shock: pause, target: paused, for: 10h}
objectives:
  answer: minimise calm.lag.mean
