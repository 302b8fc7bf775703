# yaml-language-server: $schema=../scenariogrid.schema.json
#
# This replays 12 March 2020 (Black Thursday). Ether halves in a day, gas costs six times as much, the oracle is an hour
# late, and keepers with fixed gas prices drop out of the auctions. Vault owners are passive, as most were that day,
# because the protocol cannot control their behaviour.
version: 1
campaign: collateral-balancing
description: >-
  Which liquidation ratio and which auction type keep a lender solvent through 12 March 2020, and what do they cost
  vault owners? The campaign trades bad debt against the amount that can be borrowed per dollar of collateral. English
  auctions (flip) sell a third of the lots for a zero bid, while Dutch auctions (clip) have no zero bids.
seed: 20200312
paths: 512
scenario:
  horizon: 60h
  tick: 2m
  instances:
    eth: {kind: merton-jump-market, spot: 182 USD, volatility: 110 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 60M USD, fee: 30 bps}
    feed: {kind: push-feed, chain: ethereum, market: eth, osmDelay: 1h}
    # A question about the long run: borrowers keep their health factors under every ratio.
    vaults: {kind: maker-lending, chain: ethereum, oracle: feed, router: pool, debt: 100M USD, positionSize: 30k USD,
             cohorts: 32, ratioDecay: 0.4, responsiveShare: 70 %, borrowerCash: 60 %, reactionDelay: 30m,
             keeperCapital: 20M USD, hole: 1000M USD, staticBid: 3.1, policy: passive, borrowersAdapt: true,
             initialInsuranceFund: 500k USD, mintCapacity: 300M USD}
  stress:
    - {at: 4h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {name: rush, at: 4h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 48h}
    - {at: 12h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 24h}
sweep:
  vaults.liquidationRatio: [1.3, 1.5, 1.6, 1.75, 2]
  vaults.auction: [flip, clip]
current: {vaults.liquidationRatio: 1.5, vaults.auction: flip}
labels:
  vaults.auction: Auction type
objectives:
  ltv: maximise vaults.capitalEfficiency.mean
  loss: {report: vaults.badDebt.es95}
  penalties: {report: vaults.bonusPaid.mean}
limits:
  - vaults.badDebt.p99 < 5M USD
  - vaults.zeroBidShare.mean < 5 %
