# How long does a withdrawal take on each type of bridge, and what do ten calm days cost?
# Finality takes 2.5 epochs, or 960 s, after which the network pays. The fifth of nine signatures takes another 60 *
# (1/9 + ... + 1/5) = 45 s. The window adds 7,200 s. The light client waits 600 s on average for a header, at most 1,200
# s, and 3,600 s for execution. 40M USD wait that long at 0.1 % a day.
# Nine signers rotate twice a year for 50k USD. Three watchers cost 259 USD a day each. 72 headers a day cost 600k gas
# at 20.1 gwei and 2,000 USD. The pool of 20M USD costs 20k USD a day.
# ordinary: multisig.delay 984.9 1025
# ordinary: multisig.delayMax 984.9 1025
# ordinary: multisig.livenessCost 456 474.6
# ordinary: multisig.runningCost 24410 24900
# ordinary: optimistic.delay 7997 8323
# ordinary: optimistic.delayMax 7997 8323
# ordinary: optimistic.livenessCost 3702 3853
# ordinary: optimistic.runningCost 7692 7848
# ordinary: light.delay 5057 5263
# ordinary: light.delayMax 5100 5800
# ordinary: light.livenessCost 2341 2437
# ordinary: light.runningCost 15630 19110
# ordinary: network.delay 940.8 979.2
# ordinary: network.delayMax 940.8 979.2
# ordinary: network.livenessCost 435.6 453.3
# ordinary: network.runningCost 198000 202000
# ordinary: multisig.downtime 0 0
# ordinary: multisig.queue 0 47000
version: 1
campaign: calm-transfers
paths: 8
scenario:
  horizon: 10d
  tick: 4h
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
objectives:
  multisig-delay: minimise multisig.delay.mean
