# What does a reorg cost a bridge that cannot pay the whole deposit in time?
# The attacker deposits 2M USD, but the network can pay only its pool of 500k. An escrow mints claims for the whole
# deposit. Its bucket of 500k only slows their withdrawal, so it loses all 2M.
# shortage: multisig.reorgLoss 1940000 2060000
# shortage: optimistic.reorgLoss 1940000 2060000
# shortage: light.reorgLoss 1940000 2060000
# shortage: network.reorgLoss 485000 515000
version: 1
campaign: reorganised-deposit-with-limits
paths: 8
scenario:
  horizon: 6h
  tick: 1h
  stressTick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0 /yr, bugRate: 0 /yr, confirmations: 5 blocks,
               doubleSpendAmount: 2M USD, outflow: 1000 USD/d, limit: token-bucket, bucketCapacity: 500k USD,
               bucketRate: 10k USD/d}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 1m, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0 /yr, confirmations: 5 blocks, doubleSpendAmount: 2M USD, outflow: 1000 USD/d,
                 limit: token-bucket, bucketCapacity: 500k USD, bucketRate: 10k USD/d}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 1m, bugRate: 0 /yr,
            confirmations: 5 blocks, doubleSpendAmount: 2M USD, outflow: 1000 USD/d, limit: token-bucket,
            bucketCapacity: 500k USD, bucketRate: 10k USD/d}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 0 /yr,
              confirmations: 5 blocks, doubleSpendAmount: 2M USD, outflow: 1000 USD/d, liquidity: 500k USD}
  stress:
    - {at: 2h, shock: chain-reorganisation, chain: ethereum, blocks: 60 blocks}
objectives:
  multisig-reorgloss: minimise multisig.reorgLoss.mean
