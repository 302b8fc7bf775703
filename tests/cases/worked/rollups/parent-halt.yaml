# How long do withdrawals and batches wait when the parent chain halts for two days out of ten?
# The holding period of six hours stops too. A request at the start of the halt is posted two days later, and paid after
# 2.28 days. Requests during the halt lose one day on average, and those of the 0.28 days before it lose two days. The
# mean wait is 0.28 + (2 + 0.56) / 10 = 0.54 days.
# At 1M USD a day and 0.1 % a day, that costs 5400 USD. The oldest unposted transaction is two days old.
# shortage: optimistic.withdrawalDelay 42000 51000
# shortage: optimistic.withdrawalDelayMax 188000 206000
# shortage: optimistic.lockedCost 4850 5900
# shortage: optimistic.unpostedAge 171000 177000
# shortage: validity.withdrawalDelay 42000 51000
# shortage: validity.withdrawalDelayMax 188000 206000
# shortage: validity.lockedCost 4850 5900
# shortage: validity.unpostedAge 171000 177000
# shortage: validity.settlementMax 172000 179000
version: 1
campaign: parent-halt
paths: 8
scenario:
  horizon: 10d
  tick: 30m
  stressTick: 30m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    fleet: {kind: prover-fleet, parallelShare: 100 %, proverSpeed: 10k gas, breakRate: 0 /yr, provers: 400}
    optimistic: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
                 fraudRate: 0 /yr, griefRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr,
                 capitalCost: 36.5 %/yr, window: 6h, fastExitShare: 0 %}
    validity: {kind: validity-rollup, prover: fleet, chain: ethereum, sequencerUptime: 3650d, immutable: true,
               bugRate: 0 /yr, tvl: 100B USD, exitRate: 0.365 %/yr, entryRate: 0.365 %/yr, capitalCost: 36.5 %/yr,
               executionDelay: 6h, fastExitShare: 0 %}
  stress:
    - {at: 3d, shock: chain-halt, chain: ethereum, for: 2d}
objectives:
  answer: minimise optimistic.withdrawalDelay.mean
