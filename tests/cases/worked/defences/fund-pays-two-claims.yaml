# What does a fund of 50M USD cost over ten days, if it pays claims of 10M and 6M after five?
# Capital costs 0.02 % a day: five days on 50M and five on 34M make 84k. Expected claims are 1,000 USD a day, so
# premiums with a loading of 30 % add 13k.
# ordinary: fund.capitalCost 82320 85680
# ordinary: fund.coverCost 95060 98940
# ordinary: fund.unpaid 0 1
version: 1
campaign: fund-pays-two-claims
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
           meanClaim: 1M USD, capital: 50M USD}
  stress:
    - {name: first-bug, at: 5d, shock: bug-exploit, target: first}
    - {name: second-bug, at: 5d, shock: bug-exploit, target: second}
objectives:
  answer: minimise fund.capitalCost.mean
