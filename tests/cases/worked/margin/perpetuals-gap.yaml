# Who pays when the price gaps by 20 % through the margin of 500 equal longs?
# Longs of 10M USD lose 2M against 1M of margin, and are then worth 8M. A fund of 2M pays the missing 1M, and all are
# sold. A fund of 0.4M pays for 40 % of them (3.2M). Selling a tenth per block leaves 1 % after 44 blocks, so the fund
# is empty for the last 41 minutes. The other 4.8M are deleveraged, which costs the shorts 0.6M. With a fund of 0.3M and
# a vault of 0.2M that only pays, half are deleveraged.
# ordinary: large.badDebt 980000 1020000
# ordinary: large.insuranceDraw 980000 1020000
# ordinary: large.liquidated 7840000 8160000
# ordinary: large.lossRate 0.098 0.102
# ordinary: large.adlNotional 0 1
# shortage: small.badDebt 980000 1020000
# shortage: small.insuranceDraw 392000 408000
# shortage: small.liquidated 3136000 3264000
# shortage: small.lossRate 0.098 0.102
# shortage: small.adlLoss 588000 612000
# shortage: small.adlNotional 4704000 4896000
# shortage: small.longsClosed 0.99 1
# shortage: small.capitalPerNotional 0.1176 0.1224
# shortage: small.fundEmptyTime 2380 2540
# shortage: small.socialisedLoss 0 5000
# shortage: vault.backstopLoss 196000 204000
# shortage: vault.insuranceDraw 294000 306000
# shortage: vault.adlLoss 490000 510000
# shortage: vault.adlNotional 3920000 4080000
version: 1
campaign: perpetuals-gap
paths: 8
scenario:
  horizon: 1h
  tick: 1m
  stressTick: 1m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    feed: {kind: push-feed, market: eth, deviation: 0 %, latency: 0s, nodeDelay: 0s, nodeBias: 0, nodeNoise: 0}
    venue: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, depthPower: 1, fee: 0 %}
    large: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 10M USD, leverage: 10, leverageSpread: 0,
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %,
            initialInsuranceFund: 2M USD}
    small: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 10M USD, leverage: 10, leverageSpread: 0,
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %,
            initialInsuranceFund: 400k USD}
    vault: {kind: perpetual-margin, oracle: feed, router: venue, openInterest: 10M USD, leverage: 10, leverageSpread: 0,
            cohorts: 2, responsiveShare: 0 %, initialMargin: 10 %, maintenanceFraction: 50 %,
            initialInsuranceFund: 300k USD, initialBackstop: 200k USD, backstopMaxLeverage: 0}
  stress:
    - {name: gap, at: 10m, shock: price-jump, market: eth, size: -20 %, fall: 0s, recovery: 0s}
objectives:
  answer: minimise large.badDebt.mean
