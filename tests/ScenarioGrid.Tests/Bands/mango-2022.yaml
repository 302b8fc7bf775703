# The price and the attacker's capital are as published (19M USD for over 400M MNGO, 2 x 5M USD). The depth was not
# published. It is calibrated so that 10M USD holds a 13-fold price for 30 minutes against arbitrage in every block.
version: 1
campaign: mango-2022
description: >-
  Mango Markets, 11 October 2022. Can an attacker raise a token's price 13-fold in 30 minutes and borrow against it? The
  attack is prevented by a 30-minute window with enough full-range liquidity, or by lending no more than the
  manipulation costs.
seed: 20221011
paths: 64
scenario:
  horizon: 3h
  tick: 12s
  instances:
    mngo: {kind: gbm-market, spot: 0.0475 USD, volatility: 150 %/yr}
    solana: {kind: proof-of-stake-chain, referenceBaseFee: 0.01 gwei}
    pool: {kind: constant-product-venue, chain: solana, market: mngo, liquidity: 45k USD, fee: 10 bps,
           arbitrageTiming: next-tick, liquiditySpeed: 0 /yr}
    twap: {kind: twap-oracle, chain: solana, venue: pool, mean: arithmetic, window: 30m, cadence: 12s, breakLimit: none}
    mango: {kind: cdp-lending, chain: solana, oracle: twap, router: pool, debt: 7M USD, initialUtilisation: 5.7 %,
      policy: top-up}
  stress:
    - {at: 1h, crisis: mango-2022, oracle: twap, lending: mango, chain: solana}
sweep:
  twap.window: [1m, 30m]
  mango-2022-twap-manipulation.rational: [true, false]
  mango-2022-twap-manipulation.budget: [10M USD, 1000M USD]
  mango-2022-twap-manipulation.targetMultiple: [5, 13]
  mango-2022-twap-manipulation.holdTime: [12s, 2m, 30m]
