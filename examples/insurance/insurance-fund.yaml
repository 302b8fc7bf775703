# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: insurance-fund
description: >-
  How large must an insurance fund shared by a bridge and a lender be, and should it hold ether or dollars? The bridge's
  keys are stolen once in the six months, and random crashes cause bad debt. Capital in ether is cheaper to raise than
  capital in dollars, but it loses value in the same crashes that cause the claims.
seed: 20221008
paths: 256
scenario:
  horizon: 180d
  tick: 2h
  instances:
    eth: {kind: merton-jump-market, spot: 3000 USD, systemicIntensity: 1 /yr, systemicMean: -0.45,
          systemicVolatility: 0.15}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    pool: {kind: constant-product-venue, chain: ethereum, market: eth, liquidity: 40M USD}
    feed: {kind: push-feed, chain: ethereum, market: eth}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 100M USD, cohorts: 16,
             depositTurnover: 2 /yr, depositRunSpeed: 4380 /yr, initialInsuranceFund: 1M USD, policy: top-up}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, signers: 9, threshold: 5, council: owner,
             tvl: 100M USD, limit: token-bucket, bucketCapacity: 5M USD, bucketRate: 200 USD/s, detectionTime: 3h}
    owner: {kind: security-council, signers: 12, threshold: 9}
    # The premium rate is the same in the stress cases.
    fund: {kind: insurance-fund, covered: [bridge, vaults], market: eth, claimRate: 0.5 /yr, meanClaim: 8M USD}
  stress:
    - {name: keys, at: 90d, shock: key-compromise, target: bridge}
measures:
  cost: fund.unpaid + fund.coverCost
sweep:
  fund.capital: [0 USD, 20M USD, 40M USD, 80M USD]
  fund.tokenShare: [0 %, 100 %]
current: {fund.capital: 0 USD, fund.tokenShare: 0 %}
uncertainties:
  eth.systemicMean: [-0.7]
  bridge.detectionTime: [6h]
labels:
  fund.capital: Insurance fund
  fund.tokenShare: Share of the fund in ether
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise cost.mean
  tail-cost: {report: cost.es95}
limits:
  - fund.unpaid.p95 < 2M USD
  # The bridge's owner can take more than the fund holds. This limits the expected loss to 2 % of the value locked.
  - bridge.annualLoss < 2M USD
