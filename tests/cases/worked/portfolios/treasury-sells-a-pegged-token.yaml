# What does it cost to sell 25M USD of a pegged token in 100 days, if its price keeps recovering?
# Each day's 250k lower the price by 1 %, and half of the discount closes per day. It settles at 2 %, which is 500k.
# shortage: dao.saleCost 450000 550000
version: 1
campaign: treasury-sells-a-pegged-token
paths: 8
scenario:
  horizon: 102d
  tick: 6h
  instances:
    token: {kind: peg-market, impactDepth: 250k USD, pegReversion: 0.5 /d, pegVolatility: 0 %/yr, runSpeed: 0 /d}
    pool: {kind: constant-product-venue, market: token, liquidity: 500M USD, fee: 0 bps, turnover: 0 /yr,
           liquiditySpeed: 0 /yr}
    dao: {kind: treasury, router: pool, ownRouter: pool, ether: 0 USD, expenses: 0 USD/d, ownTokens: 50M USD,
          saleShare: 50 %, saleTime: 100d}
objectives:
  answer: minimise dao.saleCost.mean
