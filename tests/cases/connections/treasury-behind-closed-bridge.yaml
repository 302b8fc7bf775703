# Control. The same theft, after which the bridge stays closed.
# status: Fail
# mean: t.isInsolvent 1 1
version: 1
campaign: treasury-behind-closed-bridge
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
    b: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, availability: 100 %, immutable: true, inflow: 0 USD/s, outflow: 0 USD/s, pauseTime: none}
    t: {kind: treasury, router: pool, ownRouter: own, bridge: b, ether: 10M USD, expenses: 100k USD/d, paymentInterval: 10d}
  stress:
    - {at: 5d, shock: bug-exploit, target: b}
limits:
  - t.isInsolvent.prob < 10 %
  - b.stolen.p95 < 600M USD
