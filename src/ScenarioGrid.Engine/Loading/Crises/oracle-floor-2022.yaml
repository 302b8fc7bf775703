id: S4
description: >-
  12 May 2022: LUNA traded at 0.01 USD while the feed's minimum answer held its reported price at 0.107. Venus lent
  11.2M USD against it (13.5M according to another source) and Blizz lent 8.28M. The floor is a parameter of the feed,
  so this crisis models only the price fall through the floor.
source: >-
  cryptonews.com.au, halborn.com, rekt.news. The duration of the fall is rounded to 24 hours. The share of liquidity
  withdrawn is assumed, not calibrated.
assumed: [liquidity-flight.fraction, liquidity-flight.recovery]
roles:
  luna: market of the token
  venues: venues that trade the token
stress:
  - {shock: price-jump, market: luna, size: -99 %, fall: 24h, recovery: 0s}
  - {shock: liquidity-flight, venue: venues, fraction: 90 %, halfLife: 6h, recovery: 124d}
