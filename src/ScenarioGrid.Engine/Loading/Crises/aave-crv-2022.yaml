id: A3
description: >-
  22 November 2022: about 40M USD of CRV was borrowed on Aave to push the price down, but a short squeeze drove it up.
  The order books were too thin to close the position in time, which left 1.6 to 2M USD of bad debt.
source: >-
  arXiv 2212.07306, hackernoon. The rise of 70 % from the low is unverified. The loss of depth is assumed, not
  calibrated.
assumed: [liquidity-flight.fraction, liquidity-flight.halfLife, liquidity-flight.for, liquidity-flight.recovery]
roles:
  debt: market of the borrowed token (the lender's borrowed slot)
  venues: venues that trade the token
stress:
  - {shock: price-jump, market: debt, size: +70 %, fall: 4h, recovery: 2d}
  - {shock: liquidity-flight, venue: venues, fraction: 50 %, halfLife: 2h, for: 12h, recovery: 2d}
