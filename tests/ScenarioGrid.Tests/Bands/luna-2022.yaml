# LUNA and its feed as published: over 80 USD, 0.69 after five days, 0.01 after six and next to nothing after seven, and
# no answer below 0.107. The lender takes no more of the token than it has cash, at the floor of its feed:
# 15.6M USD / 0.107 USD is 145.8M tokens, which are worth 11,664M USD at the starting price.
version: 1
campaign: luna-2022
about: >-
  May 2022: a token falls from 80 USD to a cent while the feed of a lender does not answer below 0.107 USD. With the
  floor the lender is emptied as far as it lends on what it takes, without it nothing is to be had.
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
    venus: {kind: cdp-lending, chain: chain, oracle: feed, router: pool, debt: 1M USD, utilisationStart: 6 %,
            liquidationThreshold: 60 %, borrowGap: 5 %, liquidationBonus: 10 %, rateElasticity: 0,
            supplyCap: 11664M USD}
  stress:
    - {crisis: ust-luna-2022, luna: luna}
    - {at: 6d, crisis: oracle-floor-2022, luna: luna, venues: pool}
    - {name: thieves, at: 5d, attack: stale-price-borrow, lending: venus, venue: pool, chain: chain, budget: 100k USD}
sweep:
  feed.minAnswer: [0 USD/token, 0.107 USD/token]
objectives:
  robustness: minimise venus.badDebt.mean
  thieves: minimise thieves.profit.mean
