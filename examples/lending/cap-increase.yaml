# yaml-language-server: $schema=../scenariogrid.schema.json
# The starter campaign of docs/tutorial.md, with its stress unedited.
version: 1
campaign: cap-increase
description: >-
  The supply cap of wstETH is nearly full. Can the lender raise it, and how far? The book is synthetic, and the
  liquidity and the crash are assumed. The limit of 3M USD on bad debt is the sample lender's own policy.
seed: 1
paths: 256
scenario:
  horizon: 24h
  tick: 6m
  instances:
    chain: {kind: proof-of-stake-chain, market: eth}  # ASSUMED

    # STETH: 100M USD of deposits and debt follow this price.
    # ASSUMED to be pegged to ETH, because its name and its price agree.
    # Sales of 170k tokens lower the price by 1 %, as on Curve in May and June 2022.
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD, runSpeed: 0 /yr,
            assetClass: pegged, impactDepth: 390M USD}  # ASSUMED
    steth-feed: {kind: exchange-rate-oracle, market: steth, underlying: eth-feed}
    steth-venue: {kind: aggregator-venue, chain: chain, market: steth,
                  depthAt2Percent: 5000000 USD}  # that of wstETH in the file of assets

    # ETH: 84M USD of deposits and debt follow this price.
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr, assetClass: major}  # ASSUMED
    eth-feed: {kind: push-feed, chain: chain, market: eth, heartbeat: 1h, deviation: 0.5 %}  # ASSUMED
    eth-venue: {kind: aggregator-venue, chain: chain, market: eth,
                depthAt2Percent: 26000000 USD}  # that of WETH in the file of assets

    lending:
      kind: cdp-lending
      rules: aave-3.6  # ASSUMED: older deployments follow aave-3.0
      chain: chain
      oracles: {STETH: steth-feed, ETH: eth-feed}
      routers: {STETH: steth-venue, ETH: eth-venue}  # where liquidators sell the collateral
      policy: passive  # ASSUMED: borrowers do not defend their positions
      positions:
        file: "data/sample-positions.csv"
        assets: "data/sample-assets.csv"
        modes: "data/sample-modes.csv"
  stress:  # ASSUMED
    - {at: 6h, name: steth-depeg, shock: price-jump, market: steth, size: -7 %, fall: 2h}
    - {at: 6h, name: steth-flight, shock: liquidity-flight, venue: steth-venue, halfLife: 2h}  # half the depth leaves
    - {at: 6h, name: eth-crash, shock: price-jump, market: eth, size: -30 %, fall: 12h}
    - {at: 6h, name: eth-flight, shock: liquidity-flight, venue: eth-venue, halfLife: 2h}  # half the depth leaves
uncertainties:  # ASSUMED: stress cases, in which the limits must hold too
  steth-venue.depthScale: [0.5]
  eth-crash.severity: [1.2]
  cases:
    - {steth-depeg.size: -8.3 %}
    # The largest borrowers of each price factor draw to the maximum LTV, within caps and cash.
    - {lending.largestBorrowerDraw: 100 %, judgedBy: median}
labels:
  lending.assets.wstETH.supplyCap: "wstETH supply cap"
  lending.largestBorrowerDraw: Largest borrower's credit drawn
current: {lending.assets.wstETH.supplyCap: 50000}
presets:
  proposal: {lending.assets.wstETH.supplyCap: 65000}
sweep:  # Larger caps show where the limit breaks.
  lending.assets.wstETH.supplyCap: [50000, 65000, 130000, 260000, 520000]
objectives:
  loss: minimise lending.badDebt.es95
  liquidations: {report: lending.liquidated.mean}
  penalties: {report: lending.bonusPaid.mean}
limits:
  - lending.badDebt.p95 < 3M USD  # the sample lender's own policy; the default is 1 % of the debt, 900k USD
  - lending.lossRate.wstETH.p95 < 10 %  # ASSUMED: the share of these loans that is lost
  - lending.failureLoss.wstETH <= 140M USD  # the loss that the lender accepts if it fails
