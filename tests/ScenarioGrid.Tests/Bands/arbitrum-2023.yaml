version: 1
campaign: arbitrum-2023
description: >-
  The sequencer stops for 78 minutes at 40 % utilisation, as on 15 December 2023. How long does the backlog take to
  clear, and what is the mean delay? Requests are served in order and are never abandoned.
seed: 20231215
paths: 64
scenario:
  horizon: 4h
  tick: 12s
  instances:
    arbitrum: {kind: proof-of-stake-chain, slot: 12s}
    sequencer: {kind: service-pool, chain: arbitrum, servers: 1, serviceRate: 5 /s, baseLoad: 2 /s, burstMultiple: 1,
                queueLimit: 10000, timeout: 1h, retries: 0, priority: fifo, policy: central-queue, regions: 1}
  stress:
    - {at: 30m, crisis: arbitrum-2023, chain: arbitrum}
objectives:
  robustness: minimise sequencer.waiting.mean
