# The Mango attack of October 2022 took over 100M USD. The simulated attack does so in the thinnest pool. For the other
# pools, the verdict explains what prevents it.
version: 1
campaign: mango
description: The built-in Mango crisis, applied to a lender whose oracle reads a thin pool.
seed: 1
paths: 64
scenario:
  horizon: 3h
  tick: 1m
  instances:
    mngo: {kind: merton-jump-market, spot: 0.038 USD}
    sol: {kind: merton-jump-market, spot: 31 USD}
    solana: {kind: proof-of-stake-chain, market: sol}
    pool: {kind: constant-product-venue, chain: solana, market: mngo, liquidity: 2M USD, arbitrageTiming: next-tick}
    twap: {kind: twap-oracle, chain: solana, venue: pool, window: 5m, breakLimit: none}
    lender: {kind: cdp-lending, chain: solana, oracle: twap, router: pool, debt: 100M USD, initialUtilisation: 40 %,
             liquidationThreshold: 80 %, policy: top-up}
  stress:
    - {name: mango, at: 1h, crisis: mango-2022, oracle: twap, lending: lender, chain: solana}
sweep:
  pool.liquidity: [100k USD, 500k USD, 2M USD]
objectives:
  a: minimise lender.attackBadDebt.mean
