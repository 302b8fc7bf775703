# The pool is the published one: 300 WETH bought 374.4 INV and moved its price 50 times, which takes 49.3 WETH (170k USD)
# on its quote side. What the lender could lend is what was taken: 15.6M USD.
version: 1
campaign: inverse-2022
about: >-
  2 April 2022: could the price of a thin pool, read over one block, be pushed far enough to empty a lender, and what
  would have stopped it? A window of half an hour with enough full-range liquidity behind it, or a lender that does not
  lend more than the push costs.
seed: 20220402
paths: 64
scenario:
  horizon: 3h
  tick: 12s
  instances:
    inv: {kind: gbm-market, spot: 390 USD, volatility: 120 %/yr}
    eth: {kind: gbm-market, spot: 3450 USD, volatility: 80 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: ethereum, market: inv, liquidity: 340k USD, fee: 30 bps,
           arbitrageTiming: next-tick, liquiditySpeed: 0 /yr}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, mean: arithmetic, window: 30m, cadence: 12s, breakLimit: none}
    anchor: {kind: cdp-lending, chain: ethereum, oracle: twap, router: pool, debt: 1M USD, utilisationStart: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD}
  stress:
    - {at: 1h, crisis: inverse-2022, oracle: twap, lending: anchor, chain: ethereum}
sweep:
  twap.window: [12s, 30m]
  inverse-2022-twap-manipulation.rational: [true, false]
  inverse-2022-twap-manipulation.budget: [1.1M USD, 1000M USD]
  inverse-2022-twap-manipulation.targetMultiple: [15, 33, 50]
  inverse-2022-twap-manipulation.holdTime: [12s, 2m, 30m]
