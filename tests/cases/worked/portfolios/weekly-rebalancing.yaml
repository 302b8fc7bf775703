# How often does a fund that is half in ether trade, at what cost, and how closely does it track its target?
# It trades ten times in 73 days. A return r moves its weight by r / 4. At 60 % a year, the mean absolute return of a
# week is 6.63 %, so a trade is 166k USD. Ten fees of 0.3 % make 4,970.
# After a time t the weight is off by 0.6 sqrt(t) / 4. The mean t is 3.4 days, so the tracking error is 0.36 / 4 *
# sqrt(3.4 / 365) = 0.87 %. The mean over paths of this root is a few per cent lower.
# The second fund's venue closes for good on day 31, after four trades that cost 1,990.
# ordinary: fund.tradingCost 4550 5400
# ordinary: fund.trades 9.9 10.1
# ordinary: fund.trackingError 0.0076 0.0092
# shortage: stuck.trades 3.9 4.1
# shortage: stuck.tradingCost 1750 2230
version: 1
campaign: weekly-rebalancing
paths: 128
scenario:
  horizon: 73d
  tick: 6h
  instances:
    eth: {kind: gbm-market, volatility: 60 %/yr}
    dex: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    closed: {kind: aggregator-venue, market: eth, depthAt2Percent: 100B USD, fee: 30 bps}
    fund: {kind: balanced-portfolio, oracle: eth, router: dex, value: 10M USD, weight: 50 %, rule: interval,
           interval: 7d}
    stuck: {kind: balanced-portfolio, oracle: eth, router: closed, value: 10M USD, weight: 50 %, rule: interval,
            interval: 7d}
  stress:
    - {at: 31d, shock: pause, target: closed, for: 100d}
objectives:
  answer: minimise fund.tradingCost.mean
