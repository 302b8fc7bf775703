# How much capital does a dollar of depth take, and how long are there no quotes, if a sequencer fails at half-time?
# A book of 40M USD has 40M * (99 / 182)^1.3 = 18.1M within 1 %, and a pool of 10M has 50k. So 50M / 18.15M = 2.75.
# Without the book for the second hour, the mean depth is 9.1M and the ratio 5.5, but the pool still quotes. An exchange
# without a pool has no quotes for that hour. Nor has one that is paused for 20 minutes.
# ordinary: calm.capitalPerDepth 2.5 3
# ordinary: calm.timeWithoutQuotes 0 0
# shortage: mixed.capitalPerDepth 5 6
# shortage: mixed.timeWithoutQuotes 0 0
# shortage: bare.capitalPerDepth 4 4.8
# shortage: bare.timeWithoutQuotes 3480 3720
# shortage: paused.timeWithoutQuotes 1140 1260
version: 1
campaign: hybrid-without-its-sequencer
seed: 1
paths: 8
scenario:
  horizon: 2h
  tick: 2m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    sequencer: {kind: shared-host, outageRate: 0 /yr}
    calm: {kind: hybrid-venue, market: eth, turnover: 0 /yr}
    mixed: {kind: hybrid-venue, market: eth, sequencer: sequencer, turnover: 0 /yr}
    bare: {kind: hybrid-venue, market: eth, sequencer: sequencer, ammCapital: 0 %, turnover: 0 /yr}
    paused: {kind: hybrid-venue, market: eth, turnover: 0 /yr}
  stress:
    - {name: sequencer-pause, at: 1h, shock: pause, target: sequencer, for: 1d}
    - {name: paused-pause, at: 30m, shock: pause, target: paused, for: 20m}
