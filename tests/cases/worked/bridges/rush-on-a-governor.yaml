# How long do withdrawals wait when a rush exceeds the daily limit?
# 25M USD are requested within an hour, and almost nothing otherwise. 10M leave at once. The governor releases the other
# 15M after 24 hours, and finality adds 960 s. That is 15M + 0.28M USD days at 0.1 %. Ordinary requests add 0.05M.
# The second bridge has room, but holds 40 % of all requests for a day: 10.1M + 0.28M USD days.
# shortage: bridge.delayMax 83870 90850
# shortage: bridge.queue 14700000 15300000
# shortage: bridge.livenessCost 14560 16100
# shortage: holding.held 9800000 10200000
# shortage: holding.delayMax 83870 90850
# shortage: holding.livenessCost 9861 10900
version: 1
campaign: rush-on-a-governor
paths: 8
scenario:
  horizon: 5d
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
             transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, outflow: 60k USD/d, limit: governor,
             dailyLimit: 10M USD, largeShare: 0 %}
    holding: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
              transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, outflow: 60k USD/d, limit: governor,
              dailyLimit: 100M USD, largeShare: 40 %}
  stress:
    - {name: rush-bridge, at: 1d, shock: bridge-run, bridge: bridge, multiple: 10000, for: 1h}
    - {name: rush-holding, at: 1d, shock: bridge-run, bridge: holding, multiple: 10000, for: 1h}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
