# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
version: 1
campaign: treasury
draft: true                           # Delete this line when the values are your own.
description: >-
  How much of its own token should a treasury sell, and how much runway should it hold in dollars, to pay its expenses
  through a bear market? The cost of selling covers fees, slippage and the lower prices that earlier sales leave for
  later ones. It excludes the fall in value of the tokens that are kept, and a forgone rise.
paths: 256
scenario:
  horizon: 730d
  tick: 1d
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD}
    token:
      kind: merton-jump-market
      spot: 1 USD
      volatility: 110 %/yr            # REPLACE: 'scenariogrid series prices.csv' prints it
      dailyVolume: 20M USD            # REPLACE: the value traded per day, from a market data site
      feedback: 0.5
    eth-venue: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 5 bps, liquiditySpeed: 0 /yr,
                arbitrageTiming: next-tick}
    token-venue:
      kind: constant-product-venue
      market: token
      liquidity: 100M USD             # REPLACE: 200 times the -2 % depth of all exchanges, from the same site
      liquiditySpeed: 0 /yr
      arbitrageTiming: next-tick
    dao:
      kind: treasury
      router: eth-venue
      ownRouter: token-venue
      dollars: 5M USD                 # REPLACE: the stablecoins in the treasury's wallets
      ether: 15M USD                  # REPLACE: the value of their ether
      ownTokens: 80M USD              # REPLACE: the value of their own tokens
      expenses: 12M USD/yr            # REPLACE: spending less dependable revenue, from the budget
  correlations:
    - {between: [eth, token], correlation: 0.7}
  stress:
    - {name: eth-crash, at: 90d, shock: price-jump, market: eth, size: -40 %, fall: 30d}
    - {name: token-crash, at: 90d, shock: price-jump, market: token, size: -60 %, fall: 30d}
current:                              # REPLACE: your treasury policy, if it plans any sales
  dao.saleShare: 0 %
  dao.runway: 0s
sweep:                                # REPLACE: the alternatives to compare
  dao.saleShare: [0 %, 10 %, 20 %]
  dao.runway: [365d, 730d]
uncertainties:                        # stress cases, in which the limit must hold too
  token-crash.severity: [1.3]
labels:
  dao.saleShare: Share of own tokens sold
  dao.runway: Runway held in dollars
objectives:
  cost: minimise dao.saleCost.mean
  reserves: {report: dao.liquidReserves.p50}
limits:
  - dao.isInsolvent.prob < 5 %        # REPLACE: the risk in two years that your risk policy tolerates
