# The rollup's parent halts on day 5, so no proceeds arrive, and the three bills of 1M stay unpaid.
# status: Fail
# mean: t.unpaid 2900000 3100000
version: 1
campaign: treasury-behind-a-halted-rollup
paths: 64
scenario:
  horizon: 35d
  tick: 4h
  stressTick: 4h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 20B USD, fee: 1 bps, liquiditySpeed: 0 /yr}
    gov: {kind: gbm-market, spot: 5 USD, volatility: 0.01 %/yr}
    own: {kind: constant-product-venue, market: gov}
    l1: {kind: proof-of-stake-chain}
    b: {kind: optimistic-rollup, chain: l1, bugRate: 0 /yr, sequencerUptime: 3650d, fraudRate: 0 /yr, griefRate: 0 /yr, immutable: true, window: 1h}
    t: {kind: treasury, router: pool, ownRouter: own, bridge: b, ether: 10M USD, expenses: 100k USD/d, paymentInterval: 10d}
  stress:
    - {at: 5d, shock: chain-halt, chain: l1, for: 60d}
limits:
  - t.unpaid.p95 < 1M USD
