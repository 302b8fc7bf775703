# An attacker takes over a bridge's nodes, and slowly sells the stolen tokens.
# Weaker: bridge.bucketCapacity=200M USD
version: 1
campaign: bridges-sale
paths: 16
scenario:
  horizon: 6h
  tick: 5m
  stressTick: 5m
  instances:
    nodes: {kind: shared-host}
    bridge: {kind: multisig-bridge, host: nodes, tvl: 300M USD, launchRate: 1M /yr, detectionTime: 1h,
      limit: token-bucket, bucketCapacity: 100M USD, bucketRate: 10 USD/s, immutable: true}
    wrapped: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
    pool: {kind: constant-product-venue, market: wrapped, liquidity: 4B USD}
  stress:
    - {name: forgery, at: 10m, shock: host-takeover, host: nodes, for: 30m}
    - {name: sale, at: 10m, attack: stolen-funds-sale, target: bridge, market: wrapped, venue: pool, pace: 5k USD/s,
        fixed: all}
limits:
  - sale.liquidityLoss.p50 < 2M USD
  - bridge.stolen.p50 < 2M USD
  - bridge.annualLoss < 10B USD
