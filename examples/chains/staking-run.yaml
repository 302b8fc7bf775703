# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: staking-run
description: >-
  How long must unbonding take, and how much must a chain issue to attract stake, for that stake to cover the value
  that it secures after its token falls by 60 %? The gain from an attack by a third of the validators is in dollars, but
  the penalty is in tokens. Exiting validators sell, which lowers the price further. Longer unbonding slows the run, but
  also deters staking, so it does not meet the limits alone. The yield is the issuance factor divided by the square root
  of the stake, as on Ethereum. The yield that stakers require is assumed, and the result depends on it.
seed: 20220509
paths: 512
scenario:
  horizon: 112d # At 60 days, the run is still under way.
  tick: 2h
  stressTick: 15m # Saves time. Shorter ticks give the same means.
  instances:
    eth: {kind: merton-jump-market, spot: 2500 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth, stake: validators}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 800M USD, airgap: 3.5d, immutable: true}
    validators: {kind: validator-stake, market: eth, rollup: rollup, restaking: services, securedValue: 700M USD,
                 slashedShare: 100 %, exitLimit: 0.1 /d}
    services: {kind: restaking-network, stake: validators, value: 300M USD, restakedShare: 5 %}
  stress:
    - {at: 10d, shock: price-jump, market: eth, size: -60 %, fall: 3d}
    - {name: briber, at: 10d, attack: validator-bribery, target: validators, budget: 10B USD}
    - {at: 20d, shock: validators-offline, stake: validators}
measures:
  loss: validators.expectedLoss + validators.expectedFaults + services.netLoss
sweep:
  validators.unbondingTime: [1d, 3d, 7d, 14d]
  validators.issuance: [166.3, 180, 200, 220]
current: {validators.unbondingTime: 1d, validators.issuance: 166.3}
uncertainties:
  price-jump.severity: [1.2]
  validators.exitSensitivity: [6 /yr]
  # No large chain has been attacked by a third of its validators. The base case assumes one profitable attack a decade.
  validators.attackRate: [0.5 /yr]
labels:
  validators.issuance: Issuance factor
objectives:
  capital: minimise validators.staked.mean
  exit-delay: {minimise: validators.exitDelay.mean, worth: 500k token per 1d}  # an assumed price
  loss: {report: loss.mean}
limits:
  - validators.isCorrupted.prob < 2 %
  - validators.isUncovered.mean < 5 %
  # This is 1 % of the value that the chain secures.
  - validators.expectedLoss.mean < 18M USD
  # The rollup is only the validators' prize here, so its own attack routes are accepted.
  - rollup.annualLoss < 12M USD
  - rollup.pricedLoss < 1B USD
