# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: service-pool
description: >-
  Which load-balancing policy and how many servers does a gateway need when traffic rises by 50 % in a crash and a third
  of the servers fail? Policies that cannot detect a failed or overloaded server drop critical requests that other
  servers could have handled. Market makers whose quotes arrive late lose money to faster traders. Spare servers cost
  money in calm periods too.
seed: 20240405
paths: 64
scenario:
  horizon: 15m
  tick: 1s
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD, volatility: 93 %/yr}
    gateway:
      kind: service-pool
      market: eth
      servers: 12
      serviceRate: 10 /s
      serviceVariability: 4
      baseLoad: 45 /s
      burstMultiple: 1.2
      volatilityElasticity: 0.5
      priority: fifo
      queueLimit: 30
      timeout: 2s
      retryBudget: 10 %
      reportDelay: 100ms
      regions: 3
      regionSkew: 50 %
      interRegionRoundTrip: 20ms
      serverPrice: 1 USD/h
    book: {kind: order-book-venue, market: eth, gateway: gateway, makerLatency: 50ms}
  stress:
    - {at: 4m, shock: traffic-burst, service: gateway, multiple: 1.5, for: 5m}
    - {at: 6m, shock: server-outage, service: gateway, fraction: 33 %, for: 2m}
sweep:
  gateway.policy: [round-robin, power-of-d, join-shortest-queue, consistent-hash]
  gateway.servers: [16, 20, 24, 28]
current: {gateway.policy: round-robin, gateway.servers: 12}
objectives:
  cost: minimise gateway.serverCost.mean
  loss: {report: book.makerLoss.mean}
limits:
  - gateway.availability.p10 > 98 %
  - gateway.criticalP99.mean < 1500ms
labels:
  gateway.policy: Load-balancing policy
