# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
# The borrowers are synthetic. For real ones: scenariogrid init morpho --positions FILE --assets FILE
# To read them from the chain: scenariogrid import morpho-blue ADDRESS --market ID
version: 1
campaign: morpho
draft: true                           # Delete this line when the values are your own.
description: >-
  Can a vault's cap for a Morpho Blue market be raised, and keep bad debt within the limit in a crash? The borrowers are
  synthetic, and do not defend their positions.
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
      kind: cdp-lending
      rules: morpho-blue
      debt: 100M USD                  # REPLACE: totalBorrowAssets of market(id) / 10^decimals * the loan token's price
      initialUtilisation: 90 %
      rateKink: 90 %
      reserveFactor: 0 %
      liquidationThreshold: 86 %      # REPLACE: lltv of idToMarketParams(id), divided by 1e18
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
  lending.borrowCap: 110M USD         # REPLACE: the vault's cap for the market, plus other lenders' deposits
presets:
  proposal: {lending.borrowCap: 150M USD}  # REPLACE: the proposed cap
sweep:                                # REPLACE: larger caps, to show where the limit breaks
  lending.borrowCap: [300M USD, 600M USD]
labels: {lending.borrowCap: Allocation cap}
uncertainties:                        # stress cases, in which the limits must hold too
  venue.depthScale: [0.5]
  crash.severity: [1.2]
  lending.ratioDecay: [4]             # More of the debt is close to liquidation.
objectives:
  loss: minimise lending.badDebt.es95
  liquidations: {report: lending.liquidated.mean}
limits:
  - lending.badDebt.p95 < 1M USD      # REPLACE: the loss that your risk policy tolerates, such as 1 % of the debt
  - lending.shortfallShare.p95 < 10 %  # the share of these loans that may be lost
