# The user states that the whole value may be lost.
version: 1
campaign: theft-is-limited
paths: 128
scenario:
  horizon: 8h
  stressTick: 10m
  instances:
    bridge: {kind: multisig-bridge, tvl: 60M USD, outflow: 1M USD/d, immutable: true, signers: 9, threshold: 5,
             availability: 99 %, detectionTime: 30m, pauseTime: none}
  stress:
    - {name: keys, at: 1h, shock: key-compromise, target: bridge}
    - {name: rush, at: 1h, shock: bridge-run, bridge: bridge, multiple: 120, for: 4h}
  cases: {theft: [keys], busy-day: [rush]}
limits:
  - bridge.delayMax.p95 in busy-day < 7h
  - bridge.keyCost.mean in theft < 100k USD
  - bridge.stolen.p95 in theft < 70M USD
  - bridge.annualLoss < 4.2M USD
