# What does a fund of 12M USD cost and leave unpaid, if claims of 10M and 6M arrive after five of ten days?
# Users are left with a loss of 4M. Five days of capital at 0.02 % cost 12k, and five days of premiums at 1,300 USD cost
# 6.5k. An empty fund ties up no capital and has no cover to sell.
# shortage: fund.capitalCost 11600 12400
# shortage: fund.coverCost 17900 19100
# shortage: fund.premium 6300 6700
# shortage: fund.unpaid 3920000 4080000
version: 1
campaign: fund-runs-out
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
           meanClaim: 1M USD, capital: 12M USD}
  stress:
    - {name: first-bug, at: 5d, shock: bug-exploit, target: first}
    - {name: second-bug, at: 5d, shock: bug-exploit, target: second}
objectives:
  answer: minimise fund.capitalCost.mean
