# How much does a bridge without limits lose to random thefts in 30 days?
# A bug is exploited every 100 days, so at least one is with a probability of 1 - exp(-0.3) = 25.9 %. The first takes
# all 100M USD. The network has 12M USD a day in transit for 8,160 s, or 1.133M, and loses that 0.3 times.
# ordinary: multisig.stolen 22020000 29780000
# ordinary: multisig.expectedLoss 22020000 29780000
# ordinary: optimistic.stolen 22020000 29780000
# ordinary: optimistic.expectedLoss 22020000 29780000
# ordinary: light.stolen 22020000 29780000
# ordinary: light.expectedLoss 22020000 29780000
# ordinary: network.stolen 289000 391000
# ordinary: network.expectedLoss 289000 391000
version: 1
campaign: random-thefts
paths: 1024
scenario:
  horizon: 30d
  tick: 2d
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0 /yr, bugRate: 3.65 /yr, tvl: 100M USD, inflow: 0 USD/d,
               outflow: 0 USD/d}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 2h, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 3.65 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 20m, executionDelay: 1h,
            bugRate: 3.65 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 3.65 /yr,
              outflow: 12M USD/d, pauseTime: 0s}
objectives:
  multisig-stolen: minimise multisig.stolen.mean
