# How long do withdrawals wait when a rush empties the token bucket?
# Without queueing, transfers take 1,005 s (multisig), 8,160 s (optimistic), 5,160 s (light) and 960 s (network), as in
# calm-transfers. Capital costs 0.1 % a day.
# Requests of 8M USD in a day meet 4M of capacity and 2M of refill. The bucket is empty after 16 hours, and the last 2M
# wait a day. The queue then shrinks by 1M a day. Its area is 2M * (1/3 + 2) / 2 = 2.333M USD days. In all, 13M USD are
# requested, so the mean dollar waits 15,500 s.
# shortage: multisig.delay 15690 17340
# shortage: multisig.delayMax 83910 90900
# shortage: multisig.livenessCost 2360 2608
# shortage: optimistic.delay 22480 24850
# shortage: optimistic.delayMax 90780 98340
# shortage: optimistic.livenessCost 3383 3739
# shortage: light.delay 19630 21700
# shortage: light.delayMax 87900 95220
# shortage: light.livenessCost 2954 3265
# shortage: multisig.queue 1960000 2040000
version: 1
campaign: rush-on-a-bucket
paths: 8
scenario:
  horizon: 6d
  tick: 2h
  stressTick: 2h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0 /yr, bugRate: 0 /yr, outflow: 1M USD/d, limit: token-bucket,
               bucketCapacity: 4M USD, bucketRate: 2M USD/d, capitalCost: 36.5 %/yr, transferSize: 100 USD}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 2h, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0 /yr, outflow: 1M USD/d, limit: token-bucket, bucketCapacity: 4M USD, bucketRate: 2M USD/d,
                 capitalCost: 36.5 %/yr, transferSize: 100 USD}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 20m, executionDelay: 1h,
            bugRate: 0 /yr, outflow: 1M USD/d, limit: token-bucket, bucketCapacity: 4M USD, bucketRate: 2M USD/d,
            capitalCost: 36.5 %/yr, transferSize: 100 USD}
  stress:
    - {name: rush-multisig, at: 1d, shock: bridge-run, bridge: multisig, multiple: 8, for: 1d}
    - {name: rush-optimistic, at: 1d, shock: bridge-run, bridge: optimistic, multiple: 8, for: 1d}
    - {name: rush-light, at: 1d, shock: bridge-run, bridge: light, multiple: 8, for: 1d}
objectives:
  multisig-delay: minimise multisig.delay.mean
