# What does a sale cost if it takes less than a tick?
# Tokens worth 5M USD are sold in one minute into a pool of 20M a side, which needs an hour to refill. They fetch little
# more than 20M * 5 / 25 = 4M.
# shortage: dao.saleCost 950000 1010000
version: 1
campaign: treasury-sells-within-tick
paths: 8
scenario:
  horizon: 1d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    pool: {kind: constant-product-venue, market: eth, liquidity: 40M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr, refillTime: 1h}
    dao: {kind: treasury, router: pool, ownRouter: pool, ether: 0 USD, expenses: 0 USD/d, ownTokens: 5M USD,
          saleShare: 100 %, saleTime: 1m}
objectives:
  answer: minimise dao.saleCost.mean
