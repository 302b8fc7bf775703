# Loans against collateral whose price halves while its chain halts: money is lost, and something is down.
version: 1
campaign: crash
seed: 11
paths: 16
scenario:
  horizon: 2d
  tick: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 60 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 200M USD, cohorts: 8, borrowersAdapt: true,
      policy: top-up}
  stress:
    - {at: 12h, shock: price-jump, market: eth, size: -50 %, fall: 2h, recovery: 24h}
    - {at: 13h, shock: chain-halt, chain: ethereum, for: 6h}
sweep:
  vaults.liquidationThreshold: [70 %, 80 %]
current: {vaults.liquidationThreshold: 80 %}
objectives:
  safety: minimise vaults.badDebt.mean
  efficiency: maximise vaults.capitalEfficiency.mean
