# What does a rollup pay in a day on which the gas price of its parent quadruples?
# Twice the demand raises the base fee to 80 gwei. A batch of 3000 transactions takes 200k gas and 16 gas for each of
# its 300k bytes. These 5M gas cost 801 USD, or 0.267 USD a transaction. The day's 288 batches cost 231k USD.
# Users pay that as 0.267 USD for 150k gas, or 0.89 gwei, on top of 0.01 gwei. Two hosts charge 274 and 100 USD.
# shortage: rollup.batchCost 220000 240000
# shortage: rollup.transactionCost 0.255 0.28
# shortage: rollup.gasPrice 0.84 0.95
# shortage: rollup.hostingCost 370 378
version: 1
campaign: costly-parent-gas
paths: 8
scenario:
  horizon: 1d
  tick: 10m
  stressTick: 10m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    cloud: {kind: shared-host, outageRate: 0 /yr}
    spare: {kind: shared-host, outageRate: 0 /yr, fee: 100 USD/d}
    rollup: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, griefRate: 0 /yr, data: calldata, demandPerSecond: 1.5M gas, host: cloud,
             secondHost: spare}
  stress:
    - {at: 0s, shock: gas-demand, chain: ethereum, multiple: 2, ramp: 0s, for: 2d}
    - {at: 3h, shock: pause, target: cloud, for: 4h}
objectives:
  answer: minimise rollup.batchCost.mean
