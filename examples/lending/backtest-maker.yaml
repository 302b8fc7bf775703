# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: backtest-maker
description: >-
  How much debt do Maker's ETH-B vaults lose to liquidation when ETH falls? The borrowers are calibrated to 14 falls in
  2021. 'scenariogrid backtest' replaces the book, the prices and the horizon by those of recorded events. Run by
  itself, the campaign replays 19 May 2021 with synthetic vaults. Only the liquidated debt is validated, not the bad
  debt. Ticks of 1 hour suit the hourly records of the backtest, but cause a warning. In the replay of 19 May they give
  30 % more liquidations than ticks of 1 minute, and twice the borrowers' loss.
seed: 1
paths: 4096
scenario:
  horizon: 2d
  tick: 1h
  instances:
    eth: {kind: replay-market, series: may-2021, spot: 3375 USD}

    # The Oracle Security Module reads the market price every hour, and applies it one hour later.
    osm: {kind: push-feed, market: eth, osmDelay: 1h, deviation: 0 %, latency: 0s, nodes: 1, nodeBias: 0, nodeNoise: 0,
          nodeDelay: 0s, nodeAvailability: 100 %}

    # All venues together (assumed). The depth is not calibrated.
    venues: {kind: constant-product-venue, market: eth, liquidity: 2000M USD, fee: 30 bps}
    vaults:
      kind: maker-lending
      oracle: osm
      router: venues
      initialInsuranceFund: 500k USD
      mintCapacity: 300M USD

      # The rules of ETH-B. Five days of fees add about 0.1 % to a debt, and are left out.
      liquidationRatio: 1.3
      penalty: 13 %
      stabilityFee: 0 %/yr
      rateElasticity: 0

      # Keepers start the auction of every unsafe vault within the hour.
      gasPolicy: dynamic
      liquidationsPerBlock: 10000
      hole: 1e12 USD

      # From 'scenariogrid calibrate --oracle-delay 1h' on the 14 events, 10 January to 14 December 2021.
      # These borrowers see each price an hour ahead. Do not use their shares for other protocols.
      policy: sell
      responsiveShare: 90.48 % # standard error 5.72 %, 95 % interval 78.13 % to 100 %
      saleShare: 51.83 % # standard error 8.85 %, 95 % interval 32.72 % to 70.95 %
      reactionDelay: 0s
      borrowerCash: 200 %
