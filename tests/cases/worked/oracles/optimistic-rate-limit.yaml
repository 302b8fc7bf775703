# How long does a rate limit of 1 % an hour hold back a fall of 10 %?
# The price falls at hour 3, is asserted at hour 4 and is accepted at hour 6. The limit then needs 0.1054 / 0.00995 =
# 10.6 hours. Over a day, the mean lag is 0.1054 x (3 + 10.6 / 2) / 24 = 0.0364.
# shortage: oracle.frozenTime 36000 40000
# shortage: oracle.lag 0.034 0.039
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
