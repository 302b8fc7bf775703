# What does a bridge lose if a reorg removes a deposit that it has credited?
# Each bridge pays within two minutes, and the reorg removes twelve. Honest deposits are included again, but the
# attacker's 2M USD are not. A bridge that waits for 70 blocks loses nothing.
# ordinary: multisig.reorgLoss 1940000 2060000
# ordinary: multisig.expectedLoss 1940000 2060000
# ordinary: optimistic.reorgLoss 1940000 2060000
# ordinary: optimistic.expectedLoss 1940000 2060000
# ordinary: light.reorgLoss 1940000 2060000
# ordinary: light.expectedLoss 1940000 2060000
# ordinary: network.reorgLoss 1940000 2060000
# ordinary: network.expectedLoss 1940000 2060000
# ordinary: patient.reorgLoss 0 0
version: 1
campaign: reorganised-deposit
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
               doubleSpendAmount: 2M USD, outflow: 1000 USD/d}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 1m, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0 /yr, confirmations: 5 blocks, doubleSpendAmount: 2M USD, outflow: 1000 USD/d}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 1m, bugRate: 0 /yr,
            confirmations: 5 blocks, doubleSpendAmount: 2M USD, outflow: 1000 USD/d}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 0 /yr,
              confirmations: 5 blocks, doubleSpendAmount: 2M USD, outflow: 1000 USD/d}
    patient: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
              transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, chain: ethereum,
              confirmations: 70 blocks}
  stress:
    - {at: 2h, shock: chain-reorganisation, chain: ethereum, blocks: 60 blocks}
objectives:
  multisig-reorgloss: minimise multisig.reorgLoss.mean
