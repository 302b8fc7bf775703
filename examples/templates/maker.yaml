# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
# The borrowers are synthetic. For real ones: scenariogrid init maker --positions FILE --assets FILE
version: 1
campaign: maker
draft: true                           # Delete this line when the values are your own.
description: >-
  Can the debt ceiling of a Maker (Sky) vault type be raised, and keep bad debt within the limit in a crash? The
  borrowers are synthetic, and do not defend their positions.
paths: 384
scenario:
  horizon: 24h
  tick: 3m
  instances:
    collateral:
      kind: merton-jump-market
      spot: 3000 USD
      volatility: 80 %/yr
      assetClass: major               # REPLACE: major is for ETH and BTC; use long-tail for other volatile tokens
    gas-token: {kind: gbm-market, spot: 3000 USD}
    chain: {kind: proof-of-stake-chain, market: gas-token}
    venue:
      kind: aggregator-venue
      chain: chain
      market: collateral
      depthAt2Percent: 20M USD        # REPLACE: the sale for which a DEX aggregator quotes a price impact of 1.1 %
    feed:
      kind: push-feed
      chain: chain
      market: collateral
      osmDelay: 1h                    # REPLACE: hop() of the Oracle Security Module
    lending:
      kind: maker-lending
      auction: clip
      debt: 100M USD                  # REPLACE: Art times rate of Vat.ilks(ilk), divided by 1e45
      penalty: 13 %                   # REPLACE: chop of Dog.ilks(ilk), divided by 1e18, less 1
      topMultiple: 1.2                # REPLACE: buf() of the Clipper, divided by 1e27
      tail: 8400s                     # REPLACE: tail() of the Clipper
      cusp: 40 %                      # REPLACE: cusp() of the Clipper, divided by 1e27
      hole: 35M USD                   # REPLACE: hole of Dog.ilks(ilk), divided by 1e45
      liquidationRatio: 1.45          # REPLACE: mat of Spotter.ilks(ilk), divided by 1e27
      chain: chain
      oracle: feed
      router: venue
      policy: passive
      cohorts: 32
  stress:
    # REPLACE the size: the collateral's worst day. 'scenariogrid series prices.csv' prints it.
    - {name: crash, at: 2h, shock: price-jump, market: collateral, size: -35 %, fall: 6h}
    - {at: 2h, shock: liquidity-flight, venue: venue, fraction: 50 %, halfLife: 2h}
    - {at: 2h, shock: gas-demand, chain: chain, multiple: 2, for: 12h}
current:                              # In every configuration, the positions grow until the cap is full.
  lending.borrowCap: 110M USD         # REPLACE: line of Vat.ilks(ilk), divided by 1e45
presets:
  proposal: {lending.borrowCap: 150M USD}  # REPLACE: the proposed cap
sweep:                                # REPLACE: larger caps, to show where the limit breaks
  lending.borrowCap: [300M USD, 600M USD]
labels: {lending.borrowCap: Debt ceiling}
uncertainties:                        # stress cases, in which the limits must hold too
  venue.depthScale: [0.5]
  crash.severity: [1.2]
assumptions:                          # other plausible values of a guess; a breach leaves the result open
  lending.ratioDecay: [4]             # More of the debt is close to liquidation.
objectives:
  loss: minimise lending.badDebt.es95
  liquidations: {report: lending.liquidated.mean}
limits:
  - lending.badDebt.p95 < 1M USD      # REPLACE: the loss that your risk policy tolerates, such as 1 % of the debt
  - lending.shortfallShare.p95 < 10 %  # the share of these loans that may be lost
