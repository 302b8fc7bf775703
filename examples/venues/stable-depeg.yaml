# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: stable-depeg
description: >-
  Which amplification and fee should a stablecoin's main pool use if the coin falls 12 % below its peg in two hours and
  recovers over a day? High amplification gives low slippage until the pool runs out of the other coin. After that,
  liquidators cannot sell the stablecoin collateral, and liquidity providers are left holding it.
seed: 20230311
paths: 512
scenario:
  horizon: 3d
  tick: 1m
  instances:
    coin: {kind: merton-jump-market, spot: 1 USD, volatility: 2 %/yr, jumpIntensity: 50 /yr, jumpMean: 0,
           jumpVolatility: 0.002}
    eth: {kind: merton-jump-market, spot: 1600 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: stableswap-venue, chain: ethereum, market: coin, liquidity: 60M USD}
    twap: {kind: twap-oracle, chain: ethereum, venue: pool, window: 10m}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: twap, router: pool, debt: 60M USD, positionSize: 200k USD,
             cohorts: 32, liquidationThreshold: 92 %, liquidationBonus: 3 %, borrowGap: 1 %, ratioHigh: 3,
             ratioDecay: 4, responsiveShare: 20 %, initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {name: run, at: 12h, shock: price-jump, market: coin, size: -12 %, fall: 2h, recovery: 1d}
    - {at: 12h, shock: gas-demand, chain: ethereum, multiple: 2, for: 1d}
sweep:
  pool.amplification: [5, 20, 50, 100, 500]
  pool.fee: [1 bps, 4 bps, 10 bps, 30 bps]
current: {pool.amplification: 100, pool.fee: 4 bps}
objectives:
  return: maximise pool.lpReturn.mean
  loss: {report: vaults.badDebt.es95}
limits:
  - vaults.badDebt.p99 < 100k USD
  - pool.slippage.p95 < 1.2 %
labels:
  pool.fee: Swap fee
