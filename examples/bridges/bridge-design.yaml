# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: bridge-design
description: >-
  Which signature threshold (out of 19 signers), outflow limit, key rotation rate and number of confirmations give
  a bridge the lowest total of expected losses, running costs and waiting costs? The sweep has 10,000 configurations.
  "scenariogrid balance" searches them adaptively instead of running them all.
seed: 20220330
paths: 128
scenario:
  horizon: 90d
  tick: 6h
  stressTick: 1h # Saves time in the large sweep. Shorter ticks give the same means.
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth, accidentRate: 0.3 /yr}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, signers: 19, largestOrganisation: 4, council: owner,
             keyCompromise: 0.2 /yr, detectionTime: 3h, availability: 92 %, outageTime: 12h, outflow: 100 USD/s,
             inflow: 100 USD/s, limit: token-bucket, bucketRate: 150 USD/s}
    owner: {kind: security-council, signers: 12, threshold: 9}
  stress:
    - {at: 10d, shock: bridge-run, bridge: bridge, multiple: 3, for: 1d}
    - {at: 30d, shock: chain-halt, chain: ethereum, for: 6h}
    - {at: 60d, shock: chain-reorganisation, chain: ethereum, blocks: 7 blocks}
measures:
  cost: bridge.expectedLoss + bridge.runningCost + bridge.livenessCost
sweep:
  bridge.threshold: {from: 9, to: 18, steps: 10}
  bridge.bucketCapacity: [5M USD, 6M USD, 8M USD, 10M USD, 12M USD, 15M USD, 20M USD, 30M USD, 40M USD, 50M USD]
  bridge.keyRotation: [0.1 /yr, 0.25 /yr, 0.5 /yr, 0.75 /yr, 1 /yr, 1.5 /yr, 2 /yr, 3 /yr, 4 /yr, 6 /yr]
  bridge.confirmations: [2 blocks, 4 blocks, 8 blocks, 16 blocks, 32 blocks, 48 blocks, 64 blocks, 80 blocks,
                         128 blocks, 256 blocks]
uncertainties:
  bridge.keyCompromise: [0.4 /yr]
  chain-reorganisation.blocks: [60 blocks]
current: {bridge.threshold: 10, bridge.bucketCapacity: 50M USD, bridge.keyRotation: 2 /yr,
          bridge.confirmations: 32 blocks}
labels:
  bridge.threshold: Signatures required
  bridge.bucketCapacity: Outflow limit
objectives:
  cost: minimise cost.mean
  loss: minimise bridge.annualLoss.mean
  delay: minimise bridge.delay.p90
limits:
  # These are 3 % and 10 % of the value locked.
  - bridge.annualLoss < 9M USD
  - bridge.quorumLoss < 30M USD
  - bridge.reorgLoss.p90 < 500k USD
  - bridge.delayMax.p90 < 12h
