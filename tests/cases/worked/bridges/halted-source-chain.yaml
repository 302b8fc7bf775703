# How long do withdrawals wait if the source chain halts for ten hours?
# Without queueing, transfers take 1,005 s (multisig), 8,160 s (optimistic), 5,160 s (light) and 960 s (network), as in
# calm-transfers. Capital costs 0.1 % a day.
# The first transfer that is stopped waits ten hours longer. The requests of ten hours, 1.667M USD, wait five hours on
# average, which adds 3,750 s to the mean of the 8M USD of two days.
# shortage: multisig.delay 4470 5040
# shortage: multisig.delayMax 35520 38490
# shortage: multisig.livenessCost 413.9 466.7
# shortage: optimistic.delay 11200 12620
# shortage: optimistic.delayMax 42390 45930
# shortage: optimistic.livenessCost 1037 1169
# shortage: light.delay 8375 9445
# shortage: light.delayMax 39510 42810
# shortage: light.livenessCost 775.5 874.5
# shortage: network.delay 4427 4993
# shortage: network.delayMax 35480 38440
# shortage: network.livenessCost 409.9 462.3
# shortage: multisig.downtime 35280 36720
version: 1
campaign: halted-source-chain
paths: 8
scenario:
  horizon: 2d
  tick: 30m
  stressTick: 30m
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0 /yr, bugRate: 0 /yr, outflow: 4M USD/d, capitalCost: 36.5 %/yr,
               transferSize: 100 USD}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 2h, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0 /yr, outflow: 4M USD/d, capitalCost: 36.5 %/yr, transferSize: 100 USD}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 20m, executionDelay: 1h,
            bugRate: 0 /yr, outflow: 4M USD/d, capitalCost: 36.5 %/yr, transferSize: 100 USD}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 0 /yr,
              outflow: 4M USD/d, capitalCost: 36.5 %/yr}
  stress:
    - {at: 12h, shock: chain-halt, chain: ethereum, for: 10h}
objectives:
  multisig-delay: minimise multisig.delay.mean
