# How long does a rate limit of 1 % an hour hold back a fall of 10 %?
# The price falls at hour 3, is asserted at hour 4 and is accepted at hour 6. Each update may move it by the 2 % of two
# hours, so the sixth one catches up, ten hours later. The lag is 0.1054 for three hours, and 0.0457 on average for ten.
# Its mean over a day is 0.0322.
# shortage: oracle.frozenTime 35000 37000
# shortage: oracle.lag 0.031 0.0335
# shortage: oracle.lagMax 0.104 0.107
version: 1
campaign: optimistic-rate-limit
paths: 8
scenario:
  horizon: 1d
  tick: 5m
  stressTick: 5m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    oracle: {kind: optimistic-oracle, chain: ethereum, market: eth, fraudRate: 0 /yr, griefRate: 0 /yr,
             maxHourlyChange: 1 %}
  stress:
    - {at: 3h, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise oracle.frozenTime.mean
