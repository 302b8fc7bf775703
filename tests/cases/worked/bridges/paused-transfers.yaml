# How long do withdrawals wait if a bridge is paused for ten hours?
# Without queueing, transfers take 1,005 s (multisig), 8,160 s (optimistic), 5,160 s (light) and 960 s (network), as in
# calm-transfers. Capital costs 0.1 % a day.
# The first transfer that is stopped waits ten hours longer. The requests of ten hours, 1.667M USD, wait five hours on
# average, which adds 3,750 s to the mean of the 8M USD of two days. Keys, watchers and the pool cost as much as on calm
# days. Headers are needed for only 38 of the 48 hours.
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
# shortage: multisig.runningCost 4882 4981
# shortage: optimistic.runningCost 1538 1570
# shortage: light.runningCost 2475 3025
# shortage: network.runningCost 39600 40400
# shortage: multisig.keyCost 4833 5031
# shortage: multisig.queue 1600000 1734000
# shortage: optimistic.queue 1600000 1734000
# shortage: light.queue 1600000 1734000
# shortage: network.queue 1600000 1734000
# shortage: multisig.downtime 35280 36720
# shortage: optimistic.downtime 35280 36720
# shortage: light.downtime 35280 36720
version: 1
campaign: paused-transfers
paths: 8
scenario:
  horizon: 2d
  tick: 1h
  stressTick: 1h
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
    - {name: pause-multisig, at: 12h, shock: pause, target: multisig, for: 10h}
    - {name: pause-optimistic, at: 12h, shock: pause, target: optimistic, for: 10h}
    - {name: pause-light, at: 12h, shock: pause, target: light, for: 10h}
    - {name: pause-network, at: 12h, shock: pause, target: network, for: 10h}
objectives:
  multisig-delay: minimise multisig.delay.mean
