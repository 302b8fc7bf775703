# What does a reorg of 30 blocks cost a bridge that waits for ten?
# One double spend of 5.6M is credited and removed.
# ordinary: bridge.reorgLoss 4200000 7000000
version: 1
campaign: shallow-confirmations
paths: 8
scenario:
  horizon: 1d
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    bridge: {kind: multisig-bridge, immutable: true, bugRate: 0 /yr, commonCause: 0 /yr, keyCompromise: 0 /yr,
             availability: 100 %, chain: ethereum, confirmations: 10 blocks}
  stress:
    - {at: 2h, shock: chain-reorganisation, chain: ethereum, blocks: 30 blocks}
objectives:
  bridge-reorgloss: minimise bridge.reorgLoss.mean
