# Lenders with 64 synthetic cohorts, and with a book of 128 rows and five price factors.
# Run from the root of the repository: bench instances bench/multi-asset.yaml
version: 1
campaign: multi-asset
seed: 1
paths: 1024
scenario:
  horizon: 1d
  tick: 1m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD}
    btc: {kind: merton-jump-market, spot: 40000 USD}
    link: {kind: merton-jump-market, spot: 12 USD}
    steth: {kind: peg-market, underlying: eth, spot: 2300 USD, par: 2300 USD}
    usdc: {kind: peg-market}
    chain: {kind: proof-of-stake-chain, market: eth}
    eth-pool: {kind: constant-product-venue, chain: chain, market: eth, liquidity: 2000M USD}
    steth-pool: {kind: constant-product-venue, chain: chain, market: steth, liquidity: 400M USD}
    btc-pool: {kind: constant-product-venue, chain: chain, market: btc, liquidity: 700M USD}
    link-pool: {kind: constant-product-venue, chain: chain, market: link, liquidity: 40M USD}
    usdc-pool: {kind: constant-product-venue, chain: chain, market: usdc, liquidity: 2000M USD}
    eth-feed: {kind: push-feed, chain: chain, market: eth}
    steth-feed: {kind: push-feed, chain: chain, market: steth}
    btc-feed: {kind: push-feed, chain: chain, market: btc}
    link-feed: {kind: push-feed, chain: chain, market: link}
    usdc-feed: {kind: push-feed, chain: chain, market: usdc}
    aave-cohorts: {kind: cdp-lending, chain: chain, oracle: eth-feed, router: eth-pool, cohorts: 64, policy: top-up}
    aave-book:
      kind: cdp-lending
      chain: chain
      positions: {file: ../examples/lending/data/synthetic-positions.csv, assets: ../examples/lending/data/synthetic-assets.csv, rows: 128}
      oracles: {ETH: eth-feed, STETH: steth-feed, BTC: btc-feed, ALT: link-feed, USDC: usdc-feed}
      routers: {ETH: eth-pool, STETH: steth-pool, BTC: btc-pool, ALT: link-pool, USDC: usdc-pool}
      policy: top-up
  correlations:
    - {between: [eth, btc], correlation: 0.8}
    - {between: [eth, link], correlation: 0.7}
    - {between: [btc, link], correlation: 0.65}
