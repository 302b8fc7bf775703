# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: liquidation-threshold
description: >-
  Must a lending market change its liquidation threshold or bonus to keep bad debt below 2 % of its debt on a day like
  Black Thursday 2020? ETH crashes, gas prices rise and liquidity leaves the pool in which liquidators sell collateral.
  Their sales lower the pool's price, which makes the next liquidations less profitable. The borrowers are
  synthetic, and the time that the pool takes to refill was measured in another pool.
seed: 20200312
paths: 384
scenario:
  horizon: 25h
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 69 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas, referenceBaseFee: 12 gwei}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 80M USD, fee: 30 bps,
           refillTime: 1m}
    feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
    # A question about the long run: borrowers keep their health factors under every threshold.
    lending: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 60M USD, initialUtilisation: 60 %,
              cohorts: 16, liquidationsPerBlock: 28, borrowersAdapt: true, initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
    - {at: 3h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 24h}
    - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
sweep:
  lending.liquidationThreshold: [75 %, 80 %, 85 %, 90 %]
  lending.liquidationBonus: [5 %, 7.5 %, 10 %]
current: {lending.liquidationThreshold: 80 %, lending.liquidationBonus: 5 %}
uncertainties:
  pool.liquidity: [40M USD]
  price-path.severity: [1.2]
assumptions:
  pool.refillTime: [20s, 150s]  # the 90 % interval of the estimate
objectives:  # the first one decides, and others count through their price
  loss: minimise lending.badDebt.es99
  ltv: {maximise: lending.capitalEfficiency.mean, worth: 40k USD per point}  # an assumed price
limits:
  - lending.badDebt.p99 < 1.2M USD
