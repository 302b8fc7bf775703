# No withdrawal is paid within the window of 7 days, so the prize stays 1B. After the fall, a bribe costs 2M / 3 *
# 1200 USD * 1.1 = 880M, and the attack pays.
# status: Fail
# mean: stake.isCorrupted 1 1
version: 1
campaign: stake-during-a-run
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
    - {name: run, at: 1h, shock: bridge-run, bridge: l2, multiple: 1000, for: 10h}
limits:
  - stake.isCorrupted.prob < 10 %
