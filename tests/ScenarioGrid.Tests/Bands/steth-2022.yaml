version: 1
campaign: steth-2022
description: >-
  stETH trades at a discount to ether in May and June 2022. What are the balances of the stETH/ETH pool at each
  discount? The pool's price should match the published price at the published balances.
seed: 20220617
paths: 64
scenario:
  horizon: 40d
  tick: 1h
  instances:
    steth: {kind: gbm-market, spot: 1 USD, volatility: 0.2 %/yr}
    ethereum: {kind: proof-of-stake-chain}
    curve: {kind: stableswap-venue, chain: ethereum, market: steth, liquidity: 1000M USD, amplification: 50, fee: 4 bps}
  stress:
    - {at: 1d, crisis: steth-2022, steth: steth, pools: curve}
objectives:
  robustness: minimise curve.imbalance.mean
