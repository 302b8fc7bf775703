# How long does a transaction wait when the sequencer is down for two hours out of ten?
# A bot that reacts to a block is in the next one, 2 s later. In the outage, the first transaction waits two hours, and
# the average one an hour. There is ample capacity to catch up, so the mean is 2 + 3600 / 5 = 722 s.
# A withdrawal normally takes 1800 s to the next root, 960 s to finality and a window of 3600 s: 6360 s. The outage adds
# 720 s. Where it can be forced in after 30 minutes, the outage adds (1.5 x 1800 + 0.5 x 900) / 10 = 315 s.
# ordinary: calm.delay 1.9 2.2
# shortage: down.delay 680 780
# shortage: down.delayMax 6900 7500
# shortage: down.withdrawalDelay 7000 7160
# shortage: forced.withdrawalDelay 6620 6730
version: 1
campaign: sequencer-outage
paths: 8
scenario:
  horizon: 10h
  tick: 2m
  stressTick: 2m
  instances:
    ethereum: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %}
    calm: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
           fraudRate: 0 /yr, griefRate: 0 /yr, blockTime: 2s}
    down: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
           fraudRate: 0 /yr, griefRate: 0 /yr, blockTime: 2s, capacityPerSecond: 1B gas, window: 1h}
    forced: {kind: optimistic-rollup, chain: ethereum, sequencerUptime: 3650d, immutable: true, bugRate: 0 /yr,
             fraudRate: 0 /yr, griefRate: 0 /yr, blockTime: 2s, capacityPerSecond: 1B gas, window: 1h,
             forcedDelay: 30m}
  stress:
    - {name: halt-down, at: 2h, shock: chain-halt, chain: down, for: 2h}
    - {name: halt-forced, at: 2h, shock: chain-halt, chain: forced, for: 2h}
objectives:
  answer: minimise calm.delay.mean
