id: S4
about: >-
  12 May 2022: LUNA traded at 0.01 USD while the feed's lowest answer held it at 0.107: Venus lent 11.2M USD against it
  (13.5M by another count), Blizz 8.28M. The floor is a setting of the feed; this is the fall that goes through it.
source: >-
  cryptonews.com.au, halborn.com, rekt.news. The 24 hours of the fall are rounded; the share of the liquidity that left
  is an own assumption.
roles:
  luna: market of the token
  venues: venues of the token
stress:
  - {shock: price-jump, market: luna, size: -99 %, fall: 24h, recovery: 0s}
  - {shock: liquidity-flight, venue: venues, fraction: 90 %, halfLife: 6h}
