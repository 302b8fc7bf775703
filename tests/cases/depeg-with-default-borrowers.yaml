# Modelled on the ezETH depeg of April 2024 on Morpho, in which about 16M USD were liquidated. The default distribution
# of borrowers drives the result, so the check of the assumptions must name it.
version: 1
campaign: ezeth
description: A restaking token falls a fifth below ether within half an hour and is back within hours. Ether is lent on it at 86 or 77 %.
seed: 20240424
paths: 256
scenario:
  horizon: 6h
  tick: 1m
  instances:
    eth: {kind: merton-jump-market, spot: 3200 USD}
    ez: {kind: peg-market, underlying: eth, spot: 3200 USD, par: 3200 USD, supply: 1M tokens, redemptionCapacity: 0 /yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: stableswap-venue, chain: ethereum, market: ez, quoteMarket: eth, liquidity: 26M USD, amplification: 50}
    feed: {kind: push-feed, chain: ethereum, market: ez}
    morpho: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, borrowed: eth, debt: 22M USD,
             initialUtilisation: 90 %, liquidationThreshold: 86 %, liquidationBonus: 4.38 %, closeFactor: 100 %,
             protocolFee: 0 %, borrowGap: 0 %, initialInsuranceFund: 0 USD, policy: top-up}
  stress:
    - {name: depeg, at: 1h, shock: price-jump, market: ez, size: -20 %, fall: 25m, recovery: 30m}
presets:
  careful: {morpho.liquidationThreshold: 77 %, morpho.liquidationBonus: 7.41 %}
current: {morpho.liquidationThreshold: 86 %, morpho.liquidationBonus: 4.38 %}
objectives:
  loss: minimise morpho.badDebt.mean
  liquidated: minimise morpho.liquidated.mean
  efficiency: maximise morpho.capitalEfficiency.mean
limits:
  - morpho.badDebt.p95 < 250k USD
uncertainties: {}
