# What does a fund of 20M USD in tokens cost and pay, if they halve after two days and 16M are claimed after five?
# Tokens cost 0.01 % a day: two days on 20M and three on 10M make 7k. The 10M leave 6M unpaid.
# shortage: fund.unpaid 5880000 6120000
# shortage: fund.capitalCost 6750 7250
version: 1
campaign: fund-in-fallen-tokens
paths: 8
scenario:
  horizon: 10d
  tick: 2h
  stressTick: 2h
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    first: {kind: multisig-bridge, tvl: 10M USD, inflow: 0 USD/s, outflow: 0 USD/s, bugRate: 0 /yr, commonCause: 0 /yr,
            keyCompromise: 0 /yr, detectionTime: 0s}
    second: {kind: multisig-bridge, tvl: 6M USD, inflow: 0 USD/s, outflow: 0 USD/s, bugRate: 0 /yr, commonCause: 0 /yr,
             keyCompromise: 0 /yr, detectionTime: 0s}
    fund: {kind: insurance-fund, covered: [first, second], capitalCost: 7.3 %/yr, claimRate: 0.365 /yr,
           meanClaim: 1M USD, capital: 20M USD, market: eth, tokenShare: 100 %, tokenCost: 3.65 %/yr}
  stress:
    - {name: gap, at: 2d, shock: price-jump, market: eth, size: -50 %, fall: 0s, recovery: 0s}
    - {name: first-bug, at: 5d, shock: bug-exploit, target: first}
    - {name: second-bug, at: 5d, shock: bug-exploit, target: second}
objectives:
  answer: minimise fund.unpaid.mean
