id: A3
about: >-
  22 November 2022: some 40M USD of CRV were borrowed on Aave to press the price, which was squeezed upwards instead;
  the position could not be closed on thin books in time and left 1.6 to 2M USD of bad debt.
source: >-
  arXiv 2212.07306, hackernoon. The rise of 70 % from the low is unverified; the thinning of the books is an own
  assumption.
roles:
  debt: market of the borrowed token, which the lender names as borrowed
  venues: venues of the token
stress:
  - {shock: price-jump, market: debt, size: 70 %, fall: 4h, recovery: 2d}
  - {shock: liquidity-flight, venue: venues, fraction: 50 %, halfLife: 2h, for: 12h, recovery: 2d}
