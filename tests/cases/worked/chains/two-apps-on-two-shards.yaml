# What does it cost to separate two equal apps, and what happens when one of them outgrows its shard?
# They start on the same shard, and one move for 2000 USD separates them. If one then has four times its demand, no
# further move helps, so the cost stays at 2000 USD. The base fee of its shard rises to 20 x 4 x 4 = 320 gwei.
# A message between shards pays the going fee, so it takes two rounds and one block even then: 36 s.
# ordinary: calm.migrationCost 1990 2010
# shortage: hot.migrationCost 1990 2010
# shortage: hot.hottestBaseFee 305 380
# shortage: apart.crossShardDelay 35 42
version: 1
campaign: two-apps-on-two-shards
paths: 8
scenario:
  horizon: 6h
  tick: 1m
  stressTick: 1m
  instances:
    calm: {kind: sharded-chain, demandDeviation: 0, hotDeviation: 0, shards: 2, apps: 2, homeApp: 1, zipfExponent: 0,
           load: 100 %, assignment: dynamic, crossAppShare: 0 %}
    hot: {kind: sharded-chain, demandDeviation: 0, hotDeviation: 0, shards: 2, apps: 2, homeApp: 1, zipfExponent: 0,
          load: 100 %, assignment: dynamic, crossAppShare: 0 %}
    apart: {kind: sharded-chain, demandDeviation: 0, hotDeviation: 0, shards: 2, apps: 2, homeApp: 1, zipfExponent: 0,
            load: 100 %, homeShard: 1}
  stress:
    - {name: rush-hot, at: 2h, shock: hot-app, chain: hot, multiple: 4, ramp: 30m, for: 3h}
    - {name: rush-apart, at: 2h, shock: hot-app, chain: apart, multiple: 4, ramp: 30m, for: 3h}
objectives:
  answer: minimise calm.migrationCost.mean
