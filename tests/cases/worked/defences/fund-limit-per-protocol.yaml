# What remains unpaid if a large fund pays at most 7M USD per protocol?
# Of claims of 10M and 6M, it pays 7M and 6M. Capital costs 0.02 % a day, for five days on 50M and five on 37M.
# shortage: fund.unpaid 2940000 3060000
# shortage: fund.capitalCost 85260 88740
version: 1
campaign: fund-limit-per-protocol
paths: 8
scenario:
  horizon: 10d
  tick: 2h
  stressTick: 2h
  instances:
    first: {kind: multisig-bridge, tvl: 10M USD, inflow: 0 USD/s, outflow: 0 USD/s, bugRate: 0 /yr, commonCause: 0 /yr,
            keyCompromise: 0 /yr, detectionTime: 0s}
    second: {kind: multisig-bridge, tvl: 6M USD, inflow: 0 USD/s, outflow: 0 USD/s, bugRate: 0 /yr, commonCause: 0 /yr,
             keyCompromise: 0 /yr, detectionTime: 0s}
    fund: {kind: insurance-fund, covered: [first, second], capitalCost: 7.3 %/yr, claimRate: 0.365 /yr,
           meanClaim: 1M USD, capital: 50M USD, limit: 7M USD}
  stress:
    - {name: first-bug, at: 5d, shock: bug-exploit, target: first}
    - {name: second-bug, at: 5d, shock: bug-exploit, target: second}
objectives:
  answer: minimise fund.unpaid.mean
