# What does it cost to post a transaction?
# A batch takes 200k gas, or about 9 USD, and its blobs are almost free. 4000 transactions share that on a busy rollup,
# and one pays it all on an idle one.
# ordinary: busy.transactionCost 0.00185 0.0028
# shortage: idle.transactionCost 6.8 11.25
version: 1
campaign: cost-per-transaction
paths: 8
scenario:
  horizon: 6h
  tick: 1m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0}
    busy: {kind: optimistic-rollup, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
           bugRate: 0 /yr}
    idle: {kind: optimistic-rollup, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
           bugRate: 0 /yr, demandPerSecond: 500 gas}
objectives:
  answer: minimise busy.transactionCost.mean
