# What does a holding period of seven days cost the users of a running rollup in ten days?
# A withdrawal waits for the next state root or proof, for finality and for seven days: about 7.03 days.
# Users withdraw 1M USD a day, and capital costs 0.1 % a day. The 10M cost 10M x 0.703 % = 70.3k USD, even if a
# provider advances them. Providers pay 3M at once, and charge for their capital and 5 bps: 3M x 0.753 % = 22.6k USD.
# ordinary: optimistic.withdrawalDelay 605000 611000
# ordinary: optimistic.lockedCost 68600 72100
# ordinary: optimistic.fastExitFee 22000 23200
# ordinary: validity.withdrawalDelay 605000 611000
# ordinary: validity.lockedCost 68600 72100
# ordinary: validity.fastExitFee 22000 23200
version: 1
campaign: steady-withdrawals
paths: 8
scenario:
  horizon: 10d
  tick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, provers: 400}
    optimistic: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
                 fraudRate: 0 /yr, griefRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr,
                 capitalCost: 36.5 %/yr, window: 7d}
    validity: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
               bugRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr, capitalCost: 36.5 %/yr,
               executionDelay: 7d}
objectives:
  answer: minimise optimistic.withdrawalDelay.mean
