id: A2
description: >-
  2 April 2022: an attacker bought 374.4 INV with 300 WETH on a thin pool in one transaction. The window of the
  time-weighted oracle had just started, so in the next block it reported 50 times the price. The attacker borrowed
  15.6M USD (14.75M according to another source) against collateral worth 644,000 USD.
source: oklink, inspexco, stateward, defirisk.co.
roles:
  oracle: oracle of the token
  lending: protocol that accepts the token as collateral
  chain: chain of the protocol
stress:
  - {attack: twap-manipulation, target: oracle, lending: lending, chain: chain, budget: 1.1M USD, collateral: 644k USD,
     targetMultiple: 50, holdTime: 12s, repeat: false}
