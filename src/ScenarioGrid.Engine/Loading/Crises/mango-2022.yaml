id: A1
about: >-
  11 October 2022: MNGO was bought up 13 times in 30 minutes on the three venues that its oracle read, with 2 x 5M USD,
  against perpetuals of over 400M MNGO (19M USD each side); 110 to 116M USD (144M by the books) were borrowed against
  the profit and never paid back.
source: >-
  theindustryspread, coinmash, cryptoandcoin (complaint of the CFTC). The price is held for ten minutes, as long as
  loans take (own assumption).
roles:
  oracle: oracle of the token
  lending: protocol that lends against it
  chain: chain of the protocol
stress:
  - {attack: twap-manipulation, target: oracle, lending: lending, chain: chain, budget: 10M USD, collateral: 10M USD,
     targetMultiple: 13, holdTime: 10m}
