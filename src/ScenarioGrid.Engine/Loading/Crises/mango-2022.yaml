id: A1
description: >-
  11 October 2022: an attacker used two accounts of 5M USD each to raise the price of MNGO 13-fold in 30 minutes on the
  three venues that its oracle read, while holding perpetuals of over 400M MNGO (19M USD on each side). The attacker
  then borrowed 110 to 116M USD (144M at book value) against the profit and did not repay it.
source: >-
  theindustryspread, coinmash, cryptoandcoin (complaint of the CFTC). The price is held for ten minutes, the time needed
  to take out the loans (assumed, not calibrated).
assumed: [twap-manipulation.holdTime]
roles:
  oracle: oracle of the token
  lending: protocol that accepts the token as collateral
  chain: chain of the protocol
stress:
  - {attack: twap-manipulation, target: oracle, lending: lending, chain: chain, budget: 10M USD, collateral: 10M USD,
     targetMultiple: 13, holdTime: 10m, repeat: false}
