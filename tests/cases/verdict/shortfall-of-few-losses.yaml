# Expected: no pass. This is the base case of the example liquidation-threshold. On 32,000 paths its ES 99 is 207k USD.
version: 1
campaign: shortfall-of-few-losses
seed: 5
paths: 384
scenario:
  horizon: 25h
  tick: 3m
  stressTick: 3m
  instances:
    eth: {kind: merton-jump-market, spot: 194 USD, volatility: 69 %/yr}
    ethereum: {kind: proof-of-stake-chain, market: eth, gasLimit: 10M gas, referenceBaseFee: 12 gwei}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 80M USD, fee: 30 bps, refillTime: 1m}
    feed: {kind: push-feed, chain: ethereum, market: eth, heartbeat: 1h, deviation: 0.5 %}
    lending: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 60M USD, initialUtilisation: 60 %,
      cohorts: 16, liquidationsPerBlock: 28, borrowersAdapt: true, liquidationThreshold: 80 %, liquidationBonus: 5 %,
      policy: top-up}
  stress:
  - {at: 1h, shock: price-path, market: eth, shape: black-thursday-2020}
  - {at: 3h, shock: gas-demand, chain: ethereum, multiple: 2.45, for: 24h}
  - {at: 3h, shock: liquidity-flight, venue: pool, fraction: 50 %, halfLife: 6h}
limits: [lending.badDebt.es99 < 100k USD]
extraPaths: 0
