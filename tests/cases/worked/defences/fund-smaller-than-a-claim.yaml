# What does cover cost if the fund can pay only 500k USD, and claims are exponential with a mean of 1M?
# It expects to pay 1M (1 - exp(-0.5)) = 393k per claim. Ten days bring 0.01 claims, so premiums with a loading of 30 %
# are 5,115 USD. The capital costs 1,000 USD. Without capital there is no cover, and no cost.
# shortage: fund.premium 5012.7 5217.3
# shortage: fund.coverCost 5992.7 6237.3
# shortage: empty.coverCost 0 1
version: 1
campaign: fund-smaller-than-a-claim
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
    fund: {kind: insurance-fund, covered: [first], capitalCost: 7.3 %/yr, claimRate: 0.365 /yr, meanClaim: 1M USD,
           capital: 500k USD}
    empty: {kind: insurance-fund, covered: [second], capitalCost: 7.3 %/yr, claimRate: 0.365 /yr, meanClaim: 1M USD,
            capital: 0 USD}
objectives:
  answer: minimise fund.premium.mean
