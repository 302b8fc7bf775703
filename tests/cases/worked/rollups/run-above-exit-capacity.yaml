# How long do withdrawals wait in a run that exceeds what the parent chain can pay out, and at what cost?
# Requests are 1M USD a day, and 20M on the second day. They mature after 1.03 days, and 5M a day are paid. The backlog
# grows to 15M in a day, and clears in 3.75 days. The last request of the run waits 3 more days, or 4.03 in all. At most
# 20M are pending.
# The waits add up to 29M x 1.03 + 15M x 4.75 / 2 = 65.5M dollar days. That is 2.26 days for each dollar, and 65.5k USD
# at 0.1 % a day. Providers of fast exits charge 30 % of that and 5 bps of 8.7M, or 24.0k.
# shortage: optimistic.withdrawalDelay 185000 205000
# shortage: optimistic.withdrawalDelayMax 335000 362000
# shortage: optimistic.exitQueue 19500000 20600000
# shortage: optimistic.lockedCost 62200 68800
# shortage: optimistic.fastExitFee 22500 25500
# shortage: validity.withdrawalDelay 185000 205000
# shortage: validity.withdrawalDelayMax 335000 362000
# shortage: validity.exitQueue 19500000 20600000
# shortage: validity.lockedCost 62200 68800
# shortage: validity.fastExitFee 22500 25500
version: 1
campaign: run-above-exit-capacity
paths: 8
scenario:
  horizon: 10d
  tick: 1h
  stressTick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, provers: 400}
    optimistic: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
                 fraudRate: 0 /yr, griefRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr,
                 capitalCost: 36.5 %/yr, window: 1d, exitCapacity: 5M USD/d}
    validity: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
               bugRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr, capitalCost: 36.5 %/yr,
               executionDelay: 1d, exitCapacity: 5M USD/d}
  stress:
    - {name: run-optimistic, at: 1d, shock: bridge-run, bridge: optimistic, multiple: 20, for: 1d}
    - {name: run-validity, at: 1d, shock: bridge-run, bridge: validity, multiple: 20, for: 1d}
objectives:
  answer: minimise optimistic.withdrawalDelay.mean
