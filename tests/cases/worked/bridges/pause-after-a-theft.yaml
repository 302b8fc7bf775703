# How long do withdrawals wait if a theft pauses the bridge for two days?
# The theft is stopped at once. The first request then waits two days. When the pause ends, 8M USD meet a full bucket of
# 2M and a refill of 8M a day. The other 6M are cleared in 1.5 days, as 4M a day still arrive. The area of the queue is
# 8M + 4.5M USD days, or 45,000 s for each of the 24M USD. Finality adds 960 s.
# shortage: bridge.delayMax 170300 177200
# shortage: bridge.delay 44120 47800
# shortage: bridge.livenessCost 12260 13280
version: 1
campaign: pause-after-a-theft
paths: 8
scenario:
  horizon: 6d
  tick: 2h
  stressTick: 2h
  instances:
    bridge: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
             transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, outflow: 4M USD/d, limit: token-bucket,
             bucketCapacity: 2M USD, bucketRate: 8M USD/d, detectionTime: 0s, responseTime: 0s, pauseTime: 2d,
             runMultiplier: 0}
  stress:
    - {at: 1d, shock: bug-exploit, target: bridge}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
