# A treasury with 39M USD pays 17M USD in a year. It is left with 22M USD and causes no loss.
# expect: t.unpaid 0 1
# expect: t.netAssetValue 2.189e+07 2.211e+07
version: 1
campaign: last-bill
seed: 1
paths: 8
scenario:
  horizon: 365d
  tick: 1d
  instances:
    eth: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    p: {kind: constant-product-venue, market: eth, liquidity: 10B USD, fee: 5 bps, turnover: 0 /yr,
      liquiditySpeed: 0 /yr}
    own: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    q: {kind: constant-product-venue, market: own, liquidity: 10B USD, fee: 5 bps, turnover: 0 /yr,
      liquiditySpeed: 0 /yr}
    t: {kind: treasury, router: p, ownRouter: q, ownTokens: 0 USD, ether: 39M USD}
objectives:
  checked: minimise t.unpaid.mean
  also: {report: t.netAssetValue.mean}
