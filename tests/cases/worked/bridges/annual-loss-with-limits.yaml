# What does each bridge lose in an average year if a bucket or a small pool bounds the theft?
# A theft takes 5M USD and 1M an hour for three hours. Bugs occur at 2 % a year, and the multisig also loses its keys at
# 3 %. quorumLoss allows three times the mean detection time: 5M + 7M. The network can have only its pool of 500k USD in
# transit.
# shortage: multisig.annualLoss 388000 412000
# shortage: optimistic.annualLoss 155200 164800
# shortage: light.annualLoss 155200 164800
# shortage: network.annualLoss 9700 10300
# shortage: multisig.quorumLoss 11640000 12360000
version: 1
campaign: annual-loss-with-limits
paths: 8
scenario:
  horizon: 1d
  tick: 12h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0.03 /yr, bugRate: 0.02 /yr, tvl: 100M USD, inflow: 0 USD/d,
               outflow: 0 USD/d, immutable: true, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 24M USD/d,
               detectionTime: 2h, responseTime: 1h}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 2h, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0.02 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d, immutable: true,
                 limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 24M USD/d, detectionTime: 2h,
                 responseTime: 1h}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 20m, executionDelay: 1h,
            bugRate: 0.02 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d, immutable: true, limit: token-bucket,
            bucketCapacity: 5M USD, bucketRate: 24M USD/d, detectionTime: 2h, responseTime: 1h}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 0.02 /yr,
              outflow: 12M USD/d, liquidity: 500k USD}
objectives:
  multisig-annualloss: minimise multisig.annualLoss.mean
  optimistic-annualloss: minimise optimistic.annualLoss.mean
  light-annualloss: minimise light.annualLoss.mean
  network-annualloss: minimise network.annualLoss.mean
  multisig-quorumloss: minimise multisig.quorumLoss.mean
