version: 1
campaign: custody-proofs
about: The example of the same name, with the names of the previous release.
seed: 20221111
paths: 512
scenario:
  horizon: 120d
  tick: 4h
  instances:
    btc: {kind: merton-jump-market, spot: 21000 USD, volatility: 55 %/yr}
    own-token: {kind: merton-jump-market, spot: 25 USD, volatility: 100 %/yr}
    ethereum: {kind: proof-of-stake-chain}
    custodian: {kind: custodian, market: own-token, owed: 1000M USD, proofCost: 200k USD}
    wrapped: {kind: peg-market, underlying: btc, bridge: custodian, par: 21000 USD, spot: 21000 USD, supply: 10k token,
              runSpeed: 0 /yr, pegReversion: 2000 /yr}
    pool: {kind: constant-product-venue, chain: ethereum, market: wrapped, liquidity: 60M USD}
    feed: {kind: push-feed, chain: ethereum, market: wrapped}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 60M USD, borrowersAdapt: true}
  correlations:
    - {between: [btc, own-token], correlation: 0.6}
  stress:
    - {at: 20d, shock: price-jump, market: own-token, size: -70 %, fall: 30d, recovery: 0s}
    - {at: 20d, shock: liquidity-flight, venue: pool}
    - {at: 22d, shock: chain-halt, chain: ethereum, for: 5h}
measures:
  cost: custodian.missing + custodian.runningCost + vaults.badDebt
across:
  custodian.ventured: [40 %]
  price-jump.size: [-85 %]
sweep:
  custodian.proofInterval: [1h, 6h, 1d, 7d, 30d]
  vaults.liquidationThreshold: [70 %, 80 %]
current: {custodian.proofInterval: 30d, vaults.liquidationThreshold: 80 %}
objectives:
  cost: minimise cost.mean
  ltv: {report: vaults.capitalEfficiency.mean}
thresholds:
  - vaults.badDebt.mean < 1M USD
  - custodian.missing.mean < 50M USD
