# LUNA follows its published prices: over 80 USD at first, 0.69 after five days, 0.01 after six and almost zero after
# seven. The feed never reports less than 0.107 USD. The supply cap equals the lender's cash at that floor: 15.6M USD /
# 0.107 USD is 145.8M tokens, which are worth 11,664M USD at the starting price.
version: 1
campaign: luna-2022
description: >-
  LUNA, May 2022. A token falls from 80 USD to one cent while a lender's feed has a floor of 0.107 USD. With the floor,
  attackers borrow as much as the supply cap and loan-to-value ratio allow. Without it, they gain nothing.
seed: 20220512
paths: 64
scenario:
  horizon: 8d
  tick: 2m
  instances:
    luna: {kind: gbm-market, spot: 80 USD, volatility: 60 %/yr}
    chain: {kind: proof-of-stake-chain, referenceBaseFee: 5 gwei}
    pool: {kind: constant-product-venue, chain: chain, market: luna, liquidity: 1000M USD, fee: 25 bps}
    feed: {kind: push-feed, chain: chain, market: luna, minAnswer: 0.107 USD/token}
    venus: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 1M USD, initialUtilisation: 6 %,
            liquidationThreshold: 60 %, borrowGap: 5 %, liquidationBonus: 10 %, rateElasticity: 0,
            supplyCap: 11664M USD, fillSupplyCap: false, policy: top-up}
  stress:
    - {crisis: ust-luna-2022, luna: luna}
    - {at: 6d, crisis: oracle-floor-2022, luna: luna, venues: pool}
    - {name: thieves, at: 5d, attack: stale-price-borrow, lending: venus, venue: pool, chain: chain, budget: 100k USD}
sweep:
  feed.minAnswer: [0 USD/token, 0.107 USD/token]
objectives:
  robustness: minimise venus.badDebt.mean
  thieves: minimise thieves.profit.mean
