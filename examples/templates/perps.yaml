# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
version: 1
campaign: perps
draft: true                           # Delete this line when the values are your own.
description: >-
  Do the initial margin and the insurance fund of a perpetual futures market absorb a flash crash without passing
  losses to other traders? The traders are synthetic, and have adapted to each margin.
paths: 256
scenario:
  horizon: 3h
  tick: 30s
  instances:
    underlying:
      kind: merton-jump-market
      spot: 3000 USD
      volatility: 90 %/yr
      assetClass: major               # REPLACE: major is for ETH and BTC; use long-tail for other volatile tokens
    book:
      kind: aggregator-venue
      market: underlying
      depthAt2Percent: 20M USD        # REPLACE: the bids within 2 % of the mid price in your order book
    feed: {kind: push-feed, market: underlying}
    perps:
      kind: perpetual-margin
      oracle: feed
      router: book
      openInterest: 200M USD          # REPLACE: the value of all long positions, from the market's statistics
      leverage: 2.5                   # REPLACE: the median leverage of the open positions, weighted by size
      maintenanceFraction: 60 %       # REPLACE: maintenance margin / initial margin, from the contract specification
      marginMode: cross
      tradersAdapt: true
  stress:
    # REPLACE the size: the underlying's worst hour. 'scenariogrid series prices.csv' prints it.
    - {name: crash, at: 30m, shock: price-jump, market: underlying, size: -25 %, fall: 40m}
    - {at: 30m, shock: liquidity-flight, venue: book, fraction: 80 %, halfLife: 8m, for: 40m, recovery: 1h}
current:
  perps.initialMargin: 5 %            # REPLACE: 1 / maximum leverage, from the contract specification
  perps.initialInsuranceFund: 5M USD  # REPLACE: the part of the fund's balance that this market can use
sweep:                                # REPLACE: the alternatives to compare
  perps.initialMargin: [5 %, 10 %, 20 %]
  perps.initialInsuranceFund: [5M USD, 10M USD, 20M USD]
uncertainties:                        # stress cases, in which the limit must hold too
  book.depthScale: [0.5]
  crash.severity: [1.2]
  cases:
    - {crash.size: +25 %}             # a rally, in which the short positions lose
    - {crash.size: -10 %, crash.fall: 0s}  # REPLACE: gaps, which leave no time to liquidate
    - {crash.size: +10 %, crash.fall: 0s}
labels:
  perps.initialInsuranceFund: Insurance fund
measures:
  lossPassedOn: perps.adlLoss + perps.socialisedLoss + perps.unpaidLoss
objectives:
  capital: minimise perps.capitalPerNotional.mean
  margin: {report: perps.requiredMargin.mean}
  loss: {report: perps.badDebt.es95}
limits:
  - lossPassedOn.p95 < 500k USD       # REPLACE: the loss beyond the fund that your risk policy tolerates
