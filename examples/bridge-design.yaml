# yaml-language-server: $schema=./scenariogrid.schema.json
version: 1
campaign: bridge-design
description: >-
  Which signature threshold (out of 19 signers), daily outflow limit, key rotation rate and number of confirmations
  should a bridge use? The sweep has 10,000 configurations. "scenariogrid balance" searches them adaptively and finds
  the recommended one with a tenth of the work.
seed: 20220330
paths: 128
scenario:
  horizon: 90d
  tick: 6h
  stressTick: 1h # Saves time in the large sweep. Shorter ticks give the same means.
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth, accidentRate: 0.3 /yr}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, signers: 19, largestOrganisation: 4, limit: governor,
             keyCompromise: 0.2 /yr, detectionTime: 3h, availability: 92 %, outageTime: 12h, outflow: 100 USD/s,
             inflow: 100 USD/s}
  stress:
    - {at: 30d, shock: chain-halt, chain: ethereum, for: 6h}
    - {at: 60d, shock: chain-reorganisation, chain: ethereum, blocks: 7 blocks}
measures:
  upkeep: bridge.runningCost + bridge.livenessCost
sweep:
  bridge.threshold: {from: 7, to: 16, steps: 10}
  bridge.dailyLimit: {from: 5M USD, to: 50M USD, steps: 10, scale: log}
  bridge.keyRotation: {from: 0.5 /yr, to: 12 /yr, steps: 10, scale: log}
  bridge.confirmations: [2 blocks, 4 blocks, 8 blocks, 16 blocks, 32 blocks, 48 blocks, 64 blocks, 80 blocks,
                         128 blocks, 256 blocks]
uncertainties:
  bridge.keyCompromise: [0.4 /yr]
  chain-reorganisation.blocks: [60 blocks]
current: {bridge.threshold: 10, bridge.dailyLimit: 50M USD, bridge.confirmations: 32 blocks}
objectives:
  robustness: minimise bridge.expectedLoss.mean
  scalability: minimise bridge.delay.p95
  efficiency: minimise upkeep.mean
limits:
  - bridge.expectedLoss.mean < 500k USD
  - bridge.delay.p95 < 6h
