# What does a rollup lose if the validators of its parent chain are bribed?
# They take the 1B USD that they secure directly, and the 2B in the rollup's contracts.
# shortage: rollup.stolen 1990000000 2010000000
# shortage: stake.stolen 2990000000 3010000000
version: 1
campaign: corrupted-parent
paths: 64
scenario:
  horizon: 3d
  tick: 10m
  stressTick: 10m
  instances:
    eth: {kind: gbm-market, spot: 2000 USD, volatility: 0 %/yr}
    ethereum: {kind: proof-of-stake-chain, stake: stake, market: eth}
    rollup: {kind: optimistic-rollup, chain: ethereum, immutable: true, fraudRate: 0 /yr, griefRate: 0 /yr,
             bugRate: 0 /yr, tvl: 2B USD, window: 1d}
    stake: {kind: validator-stake, market: eth, initialStake: 1M token, rollup: rollup, securedValue: 1B USD,
            faultRate: 0 /yr, attackRate: 0 /yr}
  stress:
    - {name: bribes, at: 1h, attack: validator-bribery, target: stake, budget: 10B USD, source: bribed,
       fixed: [at, source, buyImpact, maxWait]}
limits: [rollup.stolen.prob < 5 %]
