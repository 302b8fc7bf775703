# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
# The borrowers are synthetic. For real ones: scenariogrid init compound --positions FILE --assets FILE
# This file follows Compound v3. That command also accepts a book of Compound v2.
version: 1
campaign: compound
draft: true                           # Delete this line when the values are your own.
description: >-
  Can the supply cap of a Compound v3 collateral be raised, and keep bad debt within the limit in a crash? The borrowers
  are synthetic, and do not defend their positions.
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
      heartbeat: 1h                   # REPLACE: the feed's page on data.chain.link
      deviation: 0.5 %                # REPLACE: the same page
    lending:
      kind: compound-lending
      debt: 100M USD                  # REPLACE: the part of totalBorrow() that this collateral backs
      borrowFactor: 82.5 %            # REPLACE: borrowCollateralFactor of getAssetInfo(), divided by 1e18
      liquidationFactor: 95 %         # REPLACE: liquidationFactor of getAssetInfo(), divided by 1e18
      storeFront: 50 %                # REPLACE: storeFrontPriceFactor(), divided by 1e18
      liquidationThreshold: 89.5 %    # REPLACE: liquidateCollateralFactor of getAssetInfo(), divided by 1e18
      chain: chain
      oracle: feed
      router: venue
      policy: passive
      cohorts: 32
      initialInsuranceFund: 1M USD    # REPLACE: the reserves that cover bad debt of this market, or 0 USD
  stress:
    # REPLACE the size: the collateral's worst day. 'scenariogrid series prices.csv' prints it.
    - {name: crash, at: 2h, shock: price-jump, market: collateral, size: -35 %, fall: 6h}
    - {at: 2h, shock: liquidity-flight, venue: venue, fraction: 50 %, halfLife: 2h}
    - {at: 2h, shock: gas-demand, chain: chain, multiple: 2, for: 12h}
current:                              # In every configuration, the positions grow until the cap is full.
  lending.supplyCap: 220M USD         # REPLACE: supplyCap of getAssetInfo() / 10^decimals * the price
presets:
  proposal: {lending.supplyCap: 300M USD}  # REPLACE: the proposed cap
sweep:                                # REPLACE: larger caps, to show where the limit breaks
  lending.supplyCap: [600M USD, 1200M USD]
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
