# What do sellers of 400k USD a block lose in a stableswap pool that arbitrageurs restore after each block?
# Curve's invariant with A = 100 pays 399,681 USD from a pool of 10M. With the fee of 4 bps, they lose 0.12 %. Arbitrage
# stops 4 bps below the peg, so four of the first minute's five blocks lose that too: 0.152 %. After 90 % of the
# liquidity has left, the pool pays 391,101 USD from that point, and they lose 2.2 %.
# ordinary: deep.slippage 0.00142 0.00162
# shortage: thin.slippage 0.021 0.023
version: 1
campaign: stableswap-sales
seed: 1
paths: 8
scenario:
  horizon: 20m
  tick: 1m
  instances:
    coin: {kind: gbm-market, spot: 1 USD, volatility: 0 %/yr}
    deep: {kind: stableswap-venue, market: coin, liquidity: 10M USD, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    thin: {kind: stableswap-venue, market: coin, liquidity: 10M USD, refillTime: 0s, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    first: {kind: treasury, router: deep, ownRouter: deep, ether: 0 USD, expenses: 0 USD/d, ownTokens: 20M USD,
            saleShare: 100 %, saleTime: 10m}
    second: {kind: treasury, router: thin, ownRouter: thin, ether: 0 USD, expenses: 0 USD/d, ownTokens: 20M USD,
             saleShare: 100 %, saleTime: 10m}
  stress:
    - {at: 4m, shock: liquidity-flight, venue: thin, fraction: 90 %, halfLife: 0s, recovery: 0s}
