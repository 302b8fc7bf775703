# Pass: the theft is stopped before the fund runs out.
version: 1
campaign: fund-suffices
paths: 32
scenario:
  horizon: 3h
  tick: 20m
  stressTick: 20m
  instances:
    bridge: {kind: multisig-bridge, tvl: 300M USD, immutable: true, detectionTime: 10m, limit: token-bucket,
      bucketCapacity: 5M USD, bucketRate: 500 USD/s}
    fund: {kind: insurance-fund, covered: [bridge], capital: 15M USD, limit: 100M USD, loading: 30 %}
  stress:
    - {name: keys, at: 20m, shock: key-compromise, target: bridge}
limits: [fund.paid.p75 < 20M USD, bridge.stolen.p75 < 8M USD, bridge.annualLoss < 390k USD]
