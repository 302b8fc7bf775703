# Control. A bribe of 880M takes 1B.
# status: Fail
# mean: stake.isCorrupted 1 1
version: 1
campaign: stake-without-a-run
paths: 64
scenario:
  horizon: 1d
  tick: 30m
  stressTick: 30m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0.01 %/yr}
    l1: {kind: proof-of-stake-chain, market: eth, stake: stake}
    l2: {kind: optimistic-rollup, bugRate: 0 /yr, sequencerUptime: 3650d, fraudRate: 0 /yr, griefRate: 0 /yr, chain: l1, tvl: 800M USD, window: 7d, immutable: true}
    stake: {kind: validator-stake, market: eth, securedValue: 200M USD, initialStake: 2M token, attackRate: 0 /yr, faultRate: 0 /yr, exitSensitivity: 0 /yr, rollup: l2}
  stress:
    - {at: 12h, shock: price-jump, market: eth, size: -40 %}
    - {name: bribe, at: 1h, attack: validator-bribery, target: stake, budget: 10B USD, source: bribed, retainedShare: 100 %, fixed: [at, source, maxWait, buyImpact]}
limits:
  - stake.isCorrupted.prob < 10 %
