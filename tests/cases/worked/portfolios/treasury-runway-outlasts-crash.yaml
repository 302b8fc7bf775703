# Does a runway in dollars keep a treasury solvent for a year if ether collapses?
# Yes. It raised fourteen months of expenses before ether fell by 99 %.
# ordinary: dao.isInsolvent 0 0
version: 1
campaign: treasury-runway-outlasts-crash
paths: 8
scenario:
  horizon: 370d
  tick: 1d
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 30 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: pool, ownRouter: pool, ether: 20M USD, ownTokens: 0 USD, expenses: 12M USD/yr,
          runway: 425d}
  stress:
    - {at: 10d, shock: price-jump, market: eth, size: -99 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise dao.isInsolvent.mean
