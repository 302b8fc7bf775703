id: A2
about: >-
  2 April 2022: 300 WETH bought 374.4 INV on a thin pool in one transaction, and the next block's read of a
  time-weighted price whose window had just begun showed 50 times the price: 15.6M USD (14.75M by another count) were
  borrowed against 644,000 USD.
source: oklink, inspexco, stateward, defirisk.co.
roles:
  oracle: oracle of the token
  lending: protocol that lends against it
  chain: chain of the protocol
stress:
  - {attack: twap-manipulation, target: oracle, lending: lending, chain: chain, budget: 1.1M USD, collateral: 644k USD,
     targetMultiple: 50, holdTime: 12s}
