# What does it cost to publish a volatility surface for two days?
# A publication uses 400k gas at 20 gwei and 2,000 USD, or 16 USD. One every five minutes makes 576, or 9,216 USD, even
# if the tick is longer. One every 45 minutes makes 64, or 1,024 USD.
# A pause of 12 hours saves a quarter, because missed publications are not repeated. A halt of the chain from hour 24
# onwards saves half.
# ordinary: frequent.gasPaid 9000 9450
# ordinary: rare.gasPaid 990 1060
# shortage: paused.gasPaid 6700 7100
# shortage: halted.gasPaid 4450 4750
version: 1
campaign: surface-publication-gas
paths: 8
scenario:
  horizon: 2d
  tick: 30m
  instances:
    eth: {kind: gbm-market, volatility: 50 %/yr}
    chain: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, tipFloor: 0 gwei, tipMedian: 0 gwei}
    broken: {kind: proof-of-stake-chain, demandDeviation: 0, participation: 100 %, tipFloor: 0 gwei, tipMedian: 0 gwei}
    frequent: {kind: volatility-surface, market: eth, chain: chain, interval: 5m}
    rare: {kind: volatility-surface, market: eth, chain: chain, interval: 45m}
    paused: {kind: volatility-surface, market: eth, chain: chain, interval: 5m}
    halted: {kind: volatility-surface, market: eth, chain: broken, interval: 5m}
  stress:
    - {at: 6h, shock: pause, target: paused, for: 12h}
    - {at: 24h, shock: chain-halt, chain: broken, for: 3d}
objectives:
  answer: minimise frequent.gasPaid.mean
