version: 1
campaign: october-2025
description: >-
  10 October 2025. How much more do the same sales by deleveraging bots cost when 98 % of market depth is withdrawn?
  What happens to perpetual positions that are liquidated in an equally thin market?
seed: 20251010
paths: 64
scenario:
  horizon: 4h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 4300 USD, volatility: 80 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 400M USD, fee: 2 bps,
           refillTime: 0s}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: book, debt: 30M USD, minInitialHealthFactor: 1.1,
             policy: band, responsiveShare: 100 %, borrowerCash: 200 %, reactionDelay: 0s, topUpHealthFactor: 1.1, targetHealth: 1.3}
    contracts: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 400M USD, fee: 2 bps,
           refillTime: 0s}
    perps: {kind: perpetual-margin, chain: ethereum, oracle: feed, router: contracts, openInterest: 500M USD,
            initialInsuranceFund: 1M USD, responsiveShare: 30 %}
  stress:
    - {name: fall, at: 1h, crisis: october-2025, eth: eth}
    - {name: flight, at: 1h, crisis: october-2025, venues: [book, contracts]}
sweep:
  flight.severity: [0, 1]
