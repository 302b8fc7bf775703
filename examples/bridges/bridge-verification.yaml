# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: bridge-verification
description: >-
  Which bridge design should hold 300M USD of ether when the source chain can reorganise, and how many confirmations
  should it require? The candidates are a multisig, an optimistic bridge, a light client, a light client with validity
  proofs and a liquidity network. With too few confirmations, the bridge pays for deposits that a reorganisation
  removes. A bridge that always waits for finality halts when validators fail. A lending market accepts the bridged
  ether as collateral.
seed: 20220802
paths: 128
scenario:
  horizon: 60d
  tick: 4h
  instances:
    eth: {kind: merton-jump-market, spot: 2500 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth, stake: validators, accidentRate: 0.3 /yr}
    validators: {kind: validator-stake, market: eth, attackRate: 0.2 /yr}
    council: {kind: security-council, upgradeDelay: 3d, missProbability: 1 %}
    prover: {kind: prover-fleet, chain: ethereum, provers: 20}
    multisig: {kind: multisig-bridge, chain: ethereum, market: eth, council: council, signers: 19, threshold: 13}
    optimistic: {kind: optimistic-bridge, chain: ethereum, market: eth, council: council, window: 12h}
    light-client: {kind: light-client-bridge, chain: ethereum, market: eth, stake: validators, council: council}
    proofs: {kind: light-client-bridge, chain: ethereum, market: eth, stake: validators, prover: prover,
             council: council, executionDelay: 6h}
    # A liquidity network locks nothing. Users receive native ether on the destination chain.
    providers-20m: {kind: liquidity-network-bridge, chain: ethereum, liquidity: 20M USD}
    providers-60m: {kind: liquidity-network-bridge, chain: ethereum, liquidity: 60M USD}
    wrapped: {kind: peg-market, underlying: eth, bridge: multisig, par: 2500 USD, spot: 2500 USD, supply: 120k token}
    pool: {kind: constant-product-venue, chain: ethereum, market: wrapped, liquidity: 60M USD}
    feed: {kind: push-feed, chain: ethereum, market: wrapped}
    vaults: {kind: cdp-lending, chain: ethereum, oracle: feed, router: pool, debt: 80M USD,
             initialInsuranceFund: 1M USD, policy: top-up}
  stress:
    - {name: censors, at: 10d, attack: challenge-censorship, target: optimistic, budget: 20M USD, claim: 300M USD}
    - {at: 20d, shock: chain-halt, chain: ethereum, for: 5h}
    # A client bug takes most validators offline. Finality stops, users rush to withdraw, and finally a reorganisation
    # removes half an hour of blocks.
    - {at: 30d, shock: validators-offline, stake: validators, for: 36h}
    - {at: 30d, shock: bridge-run, bridge: wrapped.bridge, multiple: 10, for: 1d}
    - {at: 30d, shock: liquidity-flight, venue: pool, recovery: 124d}
    - {at: 31d, shock: chain-reorganisation, chain: ethereum, blocks: 150 blocks}
measures:
  cost: wrapped.bridge.expectedLoss + wrapped.bridge.runningCost + wrapped.bridge.livenessCost + vaults.badDebt
sweep:
  wrapped.bridge: [multisig, optimistic, light-client, proofs, providers-20m, providers-60m]
  wrapped.bridge.confirmations: [64 blocks, 300 blocks, 1200 blocks]
current: {wrapped.bridge: multisig, wrapped.bridge.confirmations: 64 blocks}
uncertainties:
  chain-reorganisation.blocks: [600 blocks]
  bridge-run.multiple: [30]
  validators.attackRate: [0.3 /yr]
labels:
  wrapped.bridge: Bridge design
  wrapped.bridge.confirmations: Confirmations
assumptions:
  pool.refillTime: [5m]
objectives:
  cost: minimise cost.mean
  delay: {report: wrapped.bridge.delay.p95}
limits:
  # This is 3 % of the value locked. No design has an outflow limit, so a theft takes all that it holds.
  - wrapped.bridge.annualLoss < 9M USD
  - wrapped.bridge.stolen.p90 < 500k USD
  - wrapped.bridge.reorgLoss.p90 < 500k USD
  - wrapped.bridge.delayMax.p90 < 1d
  - vaults.badDebt.p95 < 1.2M USD
  # Under every design, offline validators lose stake, and a rare fault slashes honest ones. The limits accept that.
  - validators.leaked.p95 < 500M USD
  - validators.expectedFaults.mean < 500M USD
