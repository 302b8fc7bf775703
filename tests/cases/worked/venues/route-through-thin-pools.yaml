# What do sellers of 100k USD a block lose on two hops, and at an aggregator with 100k USD within 2 %?
# The first hop is a deep stableswap pool that takes 4 bps. The second holds 1M USD a side, and pays 1M * 99.66k /
# 1099.66k = 90.6k USD after its fee of 30 bps: 9.4 % less.
# The aggregator's depth is even, so the order pays 1 % and the fee of 5 bps.
# shortage: route.slippage 0.089 0.098
# shortage: dex.slippage 0.01 0.011
version: 1
campaign: route-through-thin-pools
seed: 1
paths: 8
scenario:
  horizon: 3m
  tick: 12s
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    steth: {kind: gbm-market, volatility: 0 %/yr}
    hop: {kind: stableswap-venue, market: steth, quoteMarket: eth, turnover: 0 /yr, liquiditySpeed: 0 /yr}
    hub: {kind: constant-product-venue, market: eth, liquidity: 2M USD, fee: 30 bps, refillTime: 0s, turnover: 0 /yr,
          liquiditySpeed: 0 /yr}
    route: {kind: venue-route, market: steth, first: hop, second: hub}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100k USD, depthPower: 1, refillHalfLife: 0.01s}
    first: {kind: treasury, router: route, ownRouter: route, ether: 0 USD, expenses: 0 USD/d, ownTokens: 500k USD,
            saleShare: 100 %, saleTime: 1m}
    second: {kind: treasury, router: dex, ownRouter: dex, ether: 0 USD, expenses: 0 USD/d, ownTokens: 500k USD,
             saleShare: 100 %, saleTime: 1m}
