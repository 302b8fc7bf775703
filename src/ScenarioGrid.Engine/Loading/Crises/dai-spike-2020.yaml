id: D1
description: >-
  26 November 2020: DAI traded at up to 1.30 USD on the only venue that Compound's oracle read, and over 88M USD of
  healthy positions were liquidated.
source: >-
  Cointelegraph Consulting and Covalent. The size and timing of the spike are unverified.
roles:
  dai: market of DAI that the oracle reads (the lender's borrowed slot)
stress:
  - {shock: price-jump, market: dai, size: +30 %, fall: 10m, recovery: 15m}
