version: 1
campaign: lending
description: How high can the liquidation threshold of a lending market be if the collateral loses 30 % in an hour?
seed: 1
paths: 256
scenario:
  horizon: 6h
  tick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 70 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD}
    router: {kind: optimal-router, chain: ethereum, venues: [pool]}
    # A question about the long run: borrowers keep their health factors under every threshold.
    loans: {kind: cdp-lending, chain: ethereum, oracle: feed, router: router, debt: 50M USD, borrowersAdapt: true,
      policy: top-up}
  stress:
    - {at: 1h, shock: price-jump, market: eth, size: -30 %, fall: 1h}
sweep:
  loans.liquidationThreshold: [75 %, 80 %, 85 %, 90 %]
objectives:
  robustness: minimise loans.badDebt.mean
  efficiency: maximise loans.capitalEfficiency.mean
limits:
  - loans.badDebt.p95 < 100k USD
