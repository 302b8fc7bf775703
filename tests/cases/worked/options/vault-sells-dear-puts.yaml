# What does a vault earn by selling puts at a volatility of 40 % when ether moves by 20 %?
# A 30-day put at the money is worth 4.572 % of its notional value, and fetches 3 % less: 4.435 %. After 29 days at
# 20 %, with one day left at 40 %, it is worth 2.399 % on average. The vault gains 2.04 %, with a standard error of
# 0.1 %.
# The second vault's auction fails. It gets 35 % of 457.2k USD, or 160k, and gives up 297k.
# The third sells eight times its capital. The oracle is fixed, so its margin of 12 % only fails at the end, if the
# relative price S gives 1.355 - 8 (1 - S) < 0.96 S. That is S < 0.944, one standard deviation down, or 16 %.
# shortage: levered.isRuined 0.125 0.195
# ordinary: vault.lost -0.0235 -0.0172
# ordinary: vault.isRuined 0 0
# shortage: failed.premium 154000 164000
# shortage: failed.auctionDiscountLoss 290000 304000
version: 1
campaign: vault-sells-dear-puts
paths: 1024
scenario:
  horizon: 29d
  tick: 12h
  instances:
    eth: {kind: gbm-market, volatility: 20 %/yr}
    feed: {kind: fixed-price-oracle, market: eth, price: 2000 USD}
    surface: {kind: volatility-surface, market: eth, premium: 300 %, curvature: 0, fallResponse: 0 /yr}
    vault: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
            tenor: 30d, rollTime: 0s, leverage: 1, failedAuctionShare: 0 %}
    failed: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
             tenor: 30d, rollTime: 0s, leverage: 1, failedAuctionShare: 100 %}
    levered: {kind: option-vault, oracle: feed, surface: surface, capital: 10M USD, sells: puts, strikeDistance: 0,
              tenor: 30d, rollTime: 0s, leverage: 8, failedAuctionShare: 0 %, maintenanceMargin: 12 %}
objectives:
  answer: minimise vault.lost.mean
