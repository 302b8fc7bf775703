id: D1
about: >-
  26 November 2020: DAI stood at up to 1.30 USD on the one venue that Compound's oracle read, and over 88M USD of sound
  positions were liquidated.
source: Cointelegraph Consulting and Covalent. The height and the hour are unverified.
roles:
  dai: market of DAI as the oracle reads it, which the lender names as borrowed
stress:
  - {shock: price-jump, market: dai, size: 30 %, fall: 10m, recovery: 15m}
