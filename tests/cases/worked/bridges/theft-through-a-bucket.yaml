# How much does an exploited bug take through a token bucket?
# The thief takes the 5M USD in the bucket, and 1M an hour until the pause. That comes after two hours on average for
# detection and one for the response, so 8M USD are lost.
# shortage: multisig.stolen 7600000 8400000
# shortage: multisig.expectedLoss 7600000 8400000
# shortage: optimistic.stolen 7600000 8400000
# shortage: optimistic.expectedLoss 7600000 8400000
# shortage: light.stolen 7600000 8400000
# shortage: light.expectedLoss 7600000 8400000
version: 1
campaign: theft-through-a-bucket
paths: 256
scenario:
  horizon: 1d
  tick: 1h
  stressTick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0 /yr, bugRate: 0 /yr, tvl: 100M USD, inflow: 0 USD/d,
               outflow: 0 USD/d, immutable: true, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 24M USD/d,
               detectionTime: 2h, responseTime: 1h}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 2h, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d, immutable: true, limit: token-bucket,
                 bucketCapacity: 5M USD, bucketRate: 24M USD/d, detectionTime: 2h, responseTime: 1h}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 20m, executionDelay: 1h,
            bugRate: 0 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d, immutable: true, limit: token-bucket,
            bucketCapacity: 5M USD, bucketRate: 24M USD/d, detectionTime: 2h, responseTime: 1h}
  stress:
    - {name: bug-multisig, at: 2h, shock: bug-exploit, target: multisig}
    - {name: bug-optimistic, at: 2h, shock: bug-exploit, target: optimistic}
    - {name: bug-light, at: 2h, shock: bug-exploit, target: light}
objectives:
  multisig-stolen: minimise multisig.stolen.mean
