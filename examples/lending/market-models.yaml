# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: market-models
description: >-
  How high can a lending market set its liquidation threshold when the right price model is unknown? The base case has
  four downward jumps a year with a mean size of 5 %. In the stress cases the mean size is 10 % or 17 %, or prices are
  resampled from historical hourly returns. The threshold should not depend on a single price model.
seed: 20210519
paths: 2048
extraPaths: 32k # Large jumps are rare, so VaR 99 needs many paths in that stress case.
scenario:
  horizon: 14d
  tick: 10m
  instances:
    eth: {kind: kou-jump-market, volatility: 78 %/yr, jumpIntensity: 4 /yr, upShare: 0 %, downRate: 20}
    eth-as-recorded: {kind: bootstrap-market, block: 1d}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 30M gas}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 100M USD, fee: 30 bps}
    book: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 400M USD, fee: 5 bps}
    router: {kind: optimal-router, chain: ethereum, venues: [pool, book]}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 30m}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: router, debt: 200M USD, cohorts: 32,
             borrowersAdapt: true, initialInsuranceFund: 1M USD, policy: top-up}
sweep:
  vaults.liquidationThreshold: [70 %, 75 %, 80 %, 85 %, 90 %]
uncertainties:
  eth: [eth-as-recorded]
  eth.downRate: [10, 6]
current: {vaults.liquidationThreshold: 85 %}
change:
  vaults.liquidationThreshold: {step: 3 points}
assumptions:
  pool.refillTime: [5m]
  book.refillTime: [5m]
labels:
  eth.downRate: Inverse of the mean jump
objectives:
  ltv: maximise vaults.capitalEfficiency.mean
  loss: {report: vaults.badDebt.es99}
limits:
  # A reserve of 5 % of the debt must cover a bad fortnight.
  - vaults.badDebt.p99 < 10M USD
  # Interest must cover the average loss. At 6.5 % a year, the debt earns 500k USD in 14 days (both shares assumed).
  - vaults.badDebt.mean < 500k USD
