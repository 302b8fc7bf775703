# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: custody-proofs
description: >-
  How often must a custodian publish a proof of reserves for its wrapped bitcoin to be acceptable collateral, and at
  which liquidation threshold? The custodian misappropriates customer funds to buy its own token. When that token falls,
  it misappropriates more to recover the shortfall. Eventually a customer notices that a proof omits their account, and
  the wrapped bitcoin loses its peg at once. A proof is assumed to cost 200k USD, and proofs stop at detection. An
  honest custodian would pay for them throughout, which at a 6-hour interval is 96M USD in 120 days.
seed: 20221111
paths: 512
scenario:
  horizon: 120d
  tick: 4h
  instances:
    btc: {kind: merton-jump-market, spot: 21000 USD, volatility: 55 %/yr}
    own-token: {kind: merton-jump-market, spot: 25 USD, volatility: 100 %/yr}
    ethereum: {kind: proof-of-stake-chain}
    # The proof cost is assumed, and determines the interval. At 100k USD, 1h costs barely more overall than 6h.
    custodian: {kind: custodian, market: own-token, liabilities: 1000M USD, proofCost: 200k USD}
    # Withdrawals close once the shortfall is detected, so there is no run. The token falls to its remaining backing.
    wrapped: {kind: peg-market, underlying: btc, bridge: custodian, par: 21000 USD, spot: 21000 USD, supply: 10k token,
              runSpeed: 0 /yr, pegReversion: 2000 /yr}
    pool: {kind: constant-product-venue, chain: ethereum, market: wrapped, liquidity: 60M USD}
    feed: {kind: push-feed, chain: ethereum, market: wrapped}
    # A question about the long run: borrowers keep their health factors under every threshold.
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 60M USD, borrowersAdapt: true,
             initialInsuranceFund: 1M USD, policy: top-up}
  correlations:
    - {between: [btc, own-token], correlation: 0.6}
  stress:
    - {at: 20d, shock: price-jump, market: own-token, size: -70 %, fall: 30d}
    - {at: 20d, shock: liquidity-flight, venue: pool, recovery: 124d}
    - {at: 22d, shock: chain-halt, chain: ethereum, for: 5h}
measures:
  cost: custodian.reserveShortfall + custodian.runningCost + vaults.badDebt
uncertainties:
  custodian.misappropriatedShare: [40 %]
  price-jump.size: [-85 %]
sweep:
  custodian.proofInterval: [1h, 6h, 1d, 7d, 30d]
  vaults.liquidationThreshold: [70 %, 80 %]
current: {custodian.proofInterval: 30d, vaults.liquidationThreshold: 80 %}
change:
  vaults.liquidationThreshold: {step: 5 points}
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise cost.mean
  ltv: {report: vaults.capitalEfficiency.mean}
limits:
  - vaults.badDebt.mean < 1M USD
  - custodian.reserveShortfall.mean < 50M USD
