# What does a seller of 400k USD a block pay in a book with 1M USD of bids?
# An order of q reaches 182 bps * (q / 1M)^(1 / 1.3) deep, and pays 1.3 / 2.3 of that on average, which is 50.8 bps.
# The half-spread adds 10 bps and the fee 2 bps. The fee on 20M USD is 4000 USD. With a settlement of one block, one
# order is unsettled at a time.
# shortage: large.slippage 0.0058 0.0068
# shortage: large.quotedHalfSpread 0.00099 0.00101
# shortage: large.fees 3900 4100
# shortage: large.unsettled 360000 440000
version: 1
campaign: spreads-of-a-thin-book
seed: 1
paths: 8
scenario:
  horizon: 15m
  tick: 1m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    large: {kind: order-book-venue, market: eth, liquidity: 2M USD, halfSpread: 10 bps, refillHalfLife: 0.01s,
            turnover: 0 /yr, withdrawalByDrawdown: 0, withdrawalByVolatility: 0, spreadSensitivity: 0}
    large-seller: {kind: treasury, router: large, ownRouter: large, ether: 0 USD, expenses: 0 USD/d,
                   ownTokens: 20M USD, saleShare: 100 %, saleTime: 10m}
