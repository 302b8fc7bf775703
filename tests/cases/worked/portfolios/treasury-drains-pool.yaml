# What does it cost to sell in slices into a pool that nobody refills?
# Each pool holds 20M USD a side. Tokens worth 5M fetch 20M * 5 / 25 = 4M, however they are sliced or routed, so the
# sale costs 1M.
# The third treasury pays four bills of 1M from ether. To raise 4M it likewise gives up ether worth 5M.
# shortage: direct.saleCost 980000 1020000
# shortage: direct.liquidReserves 3980000 4020000
# shortage: routed.saleCost 980000 1020000
# shortage: spender.saleCost 950000 1050000
version: 1
campaign: treasury-drains-pool
paths: 8
scenario:
  horizon: 23d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    token: {kind: gbm-market, volatility: 0 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    first: {kind: constant-product-venue, market: token, liquidity: 40M USD, fee: 0 bps, turnover: 0 /yr,
            liquiditySpeed: 0 /yr, arbitrage: false}
    second: {kind: constant-product-venue, market: token, liquidity: 40M USD, fee: 0 bps, turnover: 0 /yr,
             liquiditySpeed: 0 /yr, arbitrage: false}
    third: {kind: constant-product-venue, market: eth, liquidity: 40M USD, fee: 0 bps, turnover: 0 /yr,
            liquiditySpeed: 0 /yr, arbitrage: false}
    router: {kind: optimal-router, venues: [second]}
    direct: {kind: treasury, router: dex, ownRouter: first, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
             saleShare: 10 %, saleTime: 10d}
    routed: {kind: treasury, router: dex, ownRouter: router, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
             saleShare: 10 %, saleTime: 10d}
    spender: {kind: treasury, router: third, ownRouter: first, ether: 30M USD, ownTokens: 0 USD, expenses: 200k USD/d,
              paymentInterval: 5d}
objectives:
  answer: minimise direct.saleCost.mean
