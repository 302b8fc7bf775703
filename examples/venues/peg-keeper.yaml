# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: peg-keeper
description: >-
  How much may a peg keeper mint against another stablecoin? It sells new coins into a pool while they trade above the
  peg. A higher ceiling holds the peg better, but leaves more coins unbacked when the other stablecoin loses 12 %.
paths: 128
scenario:
  horizon: 10h
  tick: 3m
  instances:
    usdc: {kind: peg-market, runSpeed: 0 /yr}
    coin: {kind: peg-market, supply: 150M token, runSpeed: 0 /yr, impactDepth: 5M USD}
    pool: {kind: stableswap-venue, market: coin, quoteMarket: usdc, liquidity: 40M USD, amplification: 500, fee: 1 bps}
    keeper:
      kind: rule
      every: 15m
      ceiling: 25M USD
      exposure: ceiling
      start: {debt: 0 USD}
      step:
        # Each step closes a fifth of the difference between the two sides of the pool.
        gap: pool.tvl * (1 - 2 * pool.imbalance)
        provided: if(gap > 0 and coin.price >= 1 USD, min(gap / 5, ceiling - debt), 0)
        withdrawn: if(gap < 0 and coin.price <= 1 USD, min(-gap / 5, debt), 0)
        debt: debt + provided - withdrawn
        premium: max(coin.price / 1 USD - 1, 0)
      measures: {premium: mean, debt: max}
      losses:
        unbacked: debt * max(1 - usdc.price / 1 USD, 0)
      drives:
        # A deposit on one side moves the pool like a swap of half its size.
        pool.sell: provided / 2 / 1 USD
        pool.buy: withdrawn / 2
  stress:
    - {name: demand, at: 10m, shock: price-jump, market: coin, size: +2 %, fall: 40m}
    - {name: depeg, at: 1h, shock: price-jump, market: usdc, size: -12 %, fall: 8h}
sweep:
  keeper.ceiling: [0 USD, 2.5M USD, 5M USD, 10M USD, 25M USD]
current: {keeper.ceiling: 25M USD}
labels:
  keeper.ceiling: Debt ceiling
objectives:
  premium: minimise keeper.premium.mean
limits:
  - keeper.unbacked.p95 < 1M USD
