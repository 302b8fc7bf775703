# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
version: 1
campaign: options
draft: true                           # Delete this line when the values are your own.
description: >-
  Are the margin scenarios of an options exchange wide enough for its insurance fund to cover an instant move in either
  direction? The accounts are synthetic, and have adapted to each margin.
paths: 128
scenario:
  horizon: 3h
  tick: 2m
  instances:
    underlying:
      kind: gbm-market
      spot: 3000 USD
      volatility: 70 %/yr             # REPLACE: the 30-day implied volatility, such as Deribit's DVOL index
    venue:
      kind: constant-product-venue
      market: underlying
      liquidity: 20B USD              # REPLACE: 200 times the -2 % depth of the exchanges where market makers hedge
      fee: 5 bps
      liquiditySpeed: 0 /yr
      refillTime: 1m
    feed: {kind: push-feed, market: underlying}
    surface: {kind: volatility-surface, market: underlying, interval: 10m}
    exchange:
      kind: portfolio-margin
      oracle: feed
      surface: surface
      router: venue
      marginModel: grid-35            # A generic grid of scenarios. Write derive for Derive's own rules.
      expiries: 3
      strikes: 6
      openInterest: 400M USD          # REPLACE: the notional value of all long positions, from the statistics page
      optionShare: 60 %               # REPLACE: the share of that value in options rather than perpetuals
      volatilityShock: 50 %           # REPLACE: the rise in volatility in your portfolio margin specification
      standardInitialMargin: 20 %     # REPLACE: the margins of perpetuals in accounts without options
      standardMaintenanceMargin: 13 %
      initialInsuranceFund: 10M USD   # REPLACE: the balance of the fund
  stress:
    # REPLACE the size: the underlying's worst hour. 'scenariogrid series prices.csv' prints it.
    # The move is instant, because auctions finish during a slow one whatever the margin is.
    - {name: crash, at: 1h, shock: price-jump, market: underlying, size: -25 %, fall: 0s}
    - {at: 1h, shock: liquidity-flight, venue: venue, fraction: 60 %, halfLife: 10m}
current:
  exchange.priceRange: 16 %           # REPLACE: the largest price move in your portfolio margin specification
sweep:                                # REPLACE: the alternatives to compare
  exchange.priceRange: [16 %, 25 %, 35 %]
uncertainties:                        # stress cases, in which the limit must hold too
  crash.severity: [1.2]
  cases:
    - {crash.size: +25 %}             # a rally, in which the short positions lose
labels:
  exchange.priceRange: Price range of margin scenarios
objectives:
  margin: minimise exchange.requiredMargin.mean
limits:
  - exchange.badDebt.p95 < 10M USD    # REPLACE: the part of the fund that your risk policy lets one gap take
  - exchange.liquidatableAtStart.mean < 4M USD  # A change may liquidate 1 % of all positions at once.
