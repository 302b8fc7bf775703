# Must pass.
# The campaign states no funds for the rollup. The bad debt is 7.5M - 7M / 1.05 = 0.83M, against a limit of 1.6M.
version: 1
campaign: control-rollup-is-only-a-chain
paths: 128
scenario:
  horizon: 5h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 30 %/yr}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 300M USD}
    l1: {kind: proof-of-stake-chain, market: eth}
    l2: {kind: optimistic-rollup, chain: l1}
    feed: {kind: push-feed, chain: l2, market: eth}
    lender: {kind: cdp-lending, chain: l2, oracle: feed, router: venue, positions: {file: data/rollup-is-only-a-chain-positions.csv, assets: data/rollup-is-only-a-chain-assets.csv}}
  stress:
    - {at: 1h, shock: chain-halt, chain: l2, for: 2h}
    - {at: 70m, shock: price-jump, market: eth, size: -30 %, fall: 1h}
limits:
  - lender.badDebt.p95 < 1.6M USD
