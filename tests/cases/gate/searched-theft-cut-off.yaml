# Expected: Open HorizonTooShort
# Only a searched tactic steals much, and the feed shows its theft only after the horizon.
version: 1
campaign: searched-theft-cut-off
seed: 1
paths: 64
scenario:
  horizon: 4h
  tick: 10m
  stressTick: 10m
  instances:
    chain: {kind: proof-of-stake-chain}
    bridge: {kind: optimistic-bridge, chain: chain, tvl: 300M USD, window: 30m, immutable: true}
    token: {kind: peg-market, bridge: bridge, supply: 300M token, runSpeed: 0 /yr}
    feed: {kind: push-feed, market: token, osmDelay: 6h}
  stress:
  - {name: fraud, at: 1h, attack: challenge-censorship, target: bridge, budget: 10B USD, defenderBudget: 100 USD,
    claim: 1M USD, repeat: false, fixed: at}
limits: [feed.price.p25 > 0.9 USD]
