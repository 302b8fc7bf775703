# The pool matches the published trade: 300 WETH bought 374.4 INV and raised its price 50-fold, which implies a quote
# reserve of 49.3 WETH (170k USD). The lender's available cash is set to the amount stolen, 15.6M USD.
version: 1
campaign: inverse-2022
description: >-
  Inverse Finance, 2 April 2022. Can an attacker drain a lender by manipulating a thin pool whose price is averaged over
  one block? The attack is prevented by a 30-minute window with enough full-range liquidity, or by lending no more than
  the manipulation costs.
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
    anchor: {kind: cdp-lending, chain: ethereum, oracle: twap, router: pool, debt: 1M USD, initialUtilisation: 6 %,
             liquidationThreshold: 75 %, positionSize: 10k USD, policy: top-up}
  stress:
    - {at: 1h, crisis: inverse-2022, oracle: twap, lending: anchor, chain: ethereum}
sweep:
  twap.window: [12s, 30m]
  inverse-2022-twap-manipulation.rational: [true, false]
  inverse-2022-twap-manipulation.budget: [1.1M USD, 1000M USD]
  inverse-2022-twap-manipulation.targetMultiple: [15, 33, 50]
  inverse-2022-twap-manipulation.holdTime: [12s, 2m, 30m]
