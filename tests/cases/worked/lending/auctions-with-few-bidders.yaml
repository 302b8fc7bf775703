# Who loses what if an auction draws one bidder on average?
# Ann's vault makes 20 lots, each with 90k USD of ETH and 75k of debt. Unsold lots are offered again, so 1 / (e - 1) =
# 58.2 % go to a lone bidder for nothing. Maker loses their debt, 873k of its 4M.
# Such a lot takes 90k of collateral and repays nothing. The others raise 78.75k at the second-best margin of about 6 %,
# which takes 8.9k more than their debt. That makes 1.047M + 74k.
# shortage: maker.zeroBidShare 0.5238 0.6402
# shortage: maker.badDebt 785700 960300
# shortage: maker.shortfallShare 0.1962 0.2398
# shortage: maker.bonusPaid 1008900 1233100
# shortage: maker.liquidated 1485000 1515000
# shortage: maker.auctionsOpen 19.8 20.2
version: 1
campaign: auctions-with-few-bidders
paths: 48
scenario:
  horizon: 6h
  tick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    eth-feed: {kind: push-feed, market: eth, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    eth-pool: {kind: constant-product-venue, market: eth, fee: 0 %, turnover: 0 /yr, liquidity: 100B USD}
    maker: {kind: maker-lending, policy: passive, oracle: eth-feed, router: eth-pool, positions: {file: three-loans.csv,
      assets: assets.csv}, auction: flip, bidders: 1, gasPolicy: dynamic, auctionTime: 30m}
  stress:
    - {at: 10m, shock: price-jump, market: eth, size: -10 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise maker.zeroBidShare.mean
