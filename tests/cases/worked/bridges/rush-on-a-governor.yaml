# How long do withdrawals wait when a rush exceeds the daily limit?
# 25M USD are requested within an hour, and almost nothing otherwise. At most 10M leave in any 24 hours: 10M at once,
# 10M a day later and 5M two days later. These were requested 0.4 and 0.8 hours after the transfers whose place they
# take, so they wait 23.6 and 47.2 hours. That is 19.67M USD days at 0.1 %. Ordinary requests add 0.1M.
# The second bridge has room, but holds 40 % of the rush for a day.
# shortage: bridge.delayMax 163100 176700
# shortage: bridge.queue 14700000 15300000
# shortage: bridge.livenessCost 18810 20790
# shortage: holding.held 9800000 10200000
# shortage: holding.delayMax 82940 89860
# shortage: holding.livenessCost 9595 10600
version: 1
campaign: rush-on-a-governor
paths: 8
scenario:
  horizon: 5d
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
             capitalCost: 36.5 %/yr, availability: 100 %, outflow: 60k USD/d, limit: governor, dailyLimit: 10M USD,
             largeShare: 0 %}
    holding: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
              capitalCost: 36.5 %/yr, availability: 100 %, outflow: 60k USD/d, limit: governor, dailyLimit: 100M USD,
              largeShare: 40 %}
  stress:
    - {name: rush-bridge, at: 1d, shock: bridge-run, bridge: bridge, multiple: 10000, for: 1h}
    - {name: rush-holding, at: 1d, shock: bridge-run, bridge: holding, multiple: 10000, for: 1h}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
