# How long have withdrawals waited if a pause has not ended by the horizon?
# The bridge stops for the last three of four days. The oldest request has waited three days. The queue grows to 12M USD
# and averages 6M USD over those days, at 0.1 % a day. Finality adds 960 s to each of the 16M USD.
# shortage: bridge.delayMax 255000 265400
# shortage: bridge.queue 11760000 12240000
# shortage: bridge.livenessCost 17820 18540
# shortage: bridge.downtime 254000 264400
version: 1
campaign: pause-beyond-horizon
paths: 8
scenario:
  horizon: 4d
  tick: 3h
  stressTick: 3h
  instances:
    bridge: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
             transferSize: 100 USD, capitalCost: 36.5 %/yr, availability: 100 %, outflow: 4M USD/d}
  stress:
    - {at: 1d, shock: pause, target: bridge, for: 73h}
objectives:
  bridge-delaymax: minimise bridge.delayMax.mean
