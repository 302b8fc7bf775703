# How often does an alarm pause a bridge that pays 400k USD a day, and 12M at once on every tenth day?
# An alarm at 5M rings three times in 30 days, and one at 15M never. A pause of four days leaves a queue of 1.6M, which
# must not ring an alarm at 1M again.
# ordinary: guard-high.falsePauses 0 0
# shortage: guard-low.falsePauses 3 3
# shortage: guard-long.falsePauses 3 3
version: 1
campaign: recorded-false-pauses
paths: 32
scenario:
  horizon: 30d
  tick: 1h
  stressTick: 1h
  instances:
    bridge-*: {kind: multisig-bridge, tvl: 300M USD, immutable: true, availability: 100 %, bugRate: 0 /yr,
               keyCompromise: 0 /yr, commonCause: 0 /yr, transfers: burst.csv}
    bridge-high: {}
    bridge-low: {}
    bridge-long: {}
    guard-*: {kind: outflow-guard, reaction: 0s}
    guard-high: {watched: bridge-high, targets: bridge-high, amount: 15M USD}
    guard-low: {watched: bridge-low, targets: bridge-low, amount: 5M USD}
    guard-long: {watched: bridge-long, targets: bridge-long, amount: 1M USD, hold: 4d}
