# Initial collateral is as of 17 February 2021 (Dune Analytics, reported by Cointelegraph): Aave 6.5bn, Compound 8.7bn
# and Maker 6.38bn USD. One parameter is calibrated. The lowest initial health factor, 1.5, makes Maker sell the 60M
# USD that it sold on 19 May. Borrowers' reaction times are assumed: 30 minutes everywhere. At Maker, they see the next
# oracle price an hour in advance.
version: 1
campaign: may-2021
description: >-
  On 19 May 2021, ether falls by 42 % in half a day while gas prices triple. How much collateral do three lenders
  liquidate, and do they incur bad debt? Borrowers' health factors are calibrated to Maker's sales of 60M USD that day.
  The sales of the other two lenders test the model.
seed: 20210519
paths: 64
scenario:
  horizon: 25h
  tick: 2m
  instances:
    eth: {kind: gbm-market, spot: 3400 USD, volatility: 110 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 15M gas, referenceBaseFee: 60 gwei}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 2000M USD, fee: 30 bps}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    osm: {kind: push-feed, chain: ethereum, market: eth, osmDelay: 1h}
    aave: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 1824M USD, positionSize: 200k USD,
           liquidationThreshold: 82.5 %, keeperCapital: 500M USD, minInitialHealthFactor: 1.5, ratioDecay: 0.4, ratioHigh: 8,
           responsiveShare: 90 %, borrowerCash: 100 %, reactionDelay: 30m, policy: top-up}
    compound: {kind: compound-lending, chain: ethereum, oracle: feed, router: pool, debt: 2451M USD,
               positionSize: 200k USD, borrowFactor: 80 %, liquidationThreshold: 83 %, initialInsuranceFund: 5M USD,
               keeperCapital: 500M USD, minInitialHealthFactor: 1.5, ratioDecay: 0.4, ratioHigh: 8, responsiveShare: 90 %,
               borrowerCash: 100 %, reactionDelay: 30m, policy: top-up}
    maker: {kind: maker-lending, chain: ethereum, oracle: osm, router: pool, debt: 1562M USD, positionSize: 200k USD,
            keeperCapital: 500M USD, minInitialHealthFactor: 1.5, ratioDecay: 0.4, ratioHigh: 8, responsiveShare: 90 %,
            borrowerCash: 100 %, reactionDelay: 30m, anticipatesOracle: true, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: may-2021}
    - {at: 1h, shock: gas-demand, chain: ethereum, multiple: 1.84, for: 24h}
objectives:
  aave: minimise aave.liquidated.mean
  compound: minimise compound.liquidated.mean
  maker: minimise maker.recovered.mean
