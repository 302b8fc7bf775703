id: G1
about: >-
  30 April and 1 May 2022: a sale of land filled Ethereum. The base fee stood above 800 gwei on daily average; some
  55,490 ETH of gas were paid in under three hours, and 14,000 transactions failed. 71,718 ETH were burned that day, and
  for four hours more than was issued.
source: >-
  Coin Metrics SOTN 153, Bitcoin Suisse. Demand of 40 times for three hours is a harsh reading: from 20 gwei and at the
  elasticity 1/2 it takes the daily average of gas to some 4,000 gwei; severity 0.78 meets the published 800.
roles:
  chain: Ethereum
stress:
  - {shock: gas-demand, chain: chain, multiple: 40, for: 3h, ramp: 5m}
