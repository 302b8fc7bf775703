# How long do transfers wait when a rush exhausts the pool of a liquidity network?
# A pool of 1M USD that returns after two hours, including 960 s of finality, pays at most 12M a day. Half of it is idle
# when 24M are requested in a day, so 11.5M are left, which take 0.96 days. The queue shrinks by 6M a day. Its area is
# 11.5M * (0.96 + 1.92) / 2 = 16.6M USD days, at 0.1 %. The mean dollar of the 48M waits 16.6 / 48 days, and
# finality adds 960 s.
# shortage: network.delayMax 78730 88790
# shortage: network.delay 28370 33310
# shortage: network.livenessCost 15760 18500
# shortage: network.queue 10920000 12080000
# shortage: network.inTransit 980000 1020000
version: 1
campaign: rush-on-a-pool
paths: 8
scenario:
  horizon: 5d
  tick: 1h
  stressTick: 1h
  instances:
    network: {kind: liquidity-network-bridge, burst: 0, fee: 0 %, failureRate: 0 /yr, liquidity: 1M USD,
              settlementTime: 104m, outflow: 6M USD/d, capitalCost: 36.5 %/yr}
  stress:
    - {at: 1d, shock: bridge-run, bridge: network, multiple: 4, for: 1d}
objectives:
  network-delaymax: minimise network.delayMax.mean
