# A hand-written system of a bridge, two lenders and an exchange. OwnSystemTests derives its variants.
version: 1
campaign: my-system
description: If our bridge's keys are stolen, what do the two lenders and the perps exchange lose?
seed: 1
paths: 80
scenario:
  horizon: 8h
  tick: 10m
  stressTick: 2m
  instances:
    eth: {kind: merton-jump-market, spot: 2000 USD, volatility: 80 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, tvl: 200M USD, signers: 5, threshold: 2, limit: none, launchRate: 1M /yr}
    xeth: {kind: peg-market, underlying: eth, bridge: bridge, spot: 2000 USD, par: 2000 USD, supply: 100k token}
    pool: {kind: constant-product-venue, chain: ethereum, market: xeth, liquidity: 20M USD}
    feed: {kind: push-feed, chain: ethereum, market: xeth}
    eth-feed: {kind: push-feed, chain: ethereum, market: eth}
    aave: {kind: cdp-lending, cohorts: 8, chain: ethereum, oracle: eth-feed, router: pool, debt: 50M USD, borrowGap: 5 %, liquidationThreshold: 80 %,
      policy: top-up}
    morpho: {kind: cdp-lending, cohorts: 8, rules: morpho-blue, chain: ethereum, oracle: feed, router: pool, debt: 20M USD, liquidationThreshold: 86 %,
      policy: top-up}
    book: {kind: order-book-venue, market: xeth}
    perps: {kind: perpetual-margin, oracle: feed, router: book, openInterest: 30M USD}
  stress:
    - {at: 1h, crisis: nomad-2022, bridge: bridge}
    - {at: 1h, attack: stolen-funds-sale, target: bridge, market: xeth, venue: pool, lenders: [aave, morpho]}
limits:
  - aave.badDebt.p95 < 1M USD
  - morpho.badDebt.p95 < 1M USD
  - perps.badDebt.p95 < 1M USD
