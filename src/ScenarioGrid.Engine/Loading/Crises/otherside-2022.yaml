id: G1
description: >-
  30 April and 1 May 2022: a sale of virtual land congested Ethereum. The daily average base fee exceeded 800 gwei.
  About 55,490 ETH was paid for gas in under three hours, and 14,000 transactions failed. 71,718 ETH was burned that
  day, and for four hours the burn exceeded issuance.
source: >-
  Coin Metrics SOTN 153, Bitcoin Suisse. A 40-fold demand for three hours is a conservative interpretation. Starting
  from 20 gwei with an elasticity of 1/2, it raises the daily average gas price to about 4,000 gwei. A severity of 0.78
  matches the published 800 gwei.
roles:
  chain: Ethereum
stress:
  - {shock: gas-demand, chain: chain, multiple: 40, for: 3h, ramp: 5m}
