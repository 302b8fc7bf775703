# Must pass.
# No upgrade key was abused in 198 rollup-years (docs/validation.md). With bugs, about 2 % a year is expected. The limit is 3 %.
version: 1
campaign: sound-rollup
seed: 1
paths: 128
scenario:
  horizon: 30d
  tick: 6h
  instances:
    ethereum: {kind: proof-of-stake-chain}
    owner: {kind: security-council, signers: 12, threshold: 9, upgradeDelay: 0s, missProbability: 1 %}
    rollup: {kind: optimistic-rollup, chain: ethereum, tvl: 1500M USD, window: 6.4d, airgap: 0s, watchers: 5,
      stallTime: 10m, council: owner}
limits:
  - rollup.expectedLoss.mean < 3.7M USD
  - rollup.pricedLoss < 1.9B USD
  - rollup.annualLoss < 41M USD
