# How much can money alone take from an optimistic rollup?
# An attacker who censors every challenge for the whole window can withdraw all that is locked. That cost is unknown
# in the first rollup. In the second, the defenders have 1,000 USD, so it costs far less than it takes.
# A validity rollup has no challenge to keep out, however slow its provers are.
# ordinary: untested.pricedLoss 499000000 501000000
# shortage: poor.pricedLoss 299000000 301000000
# ordinary: proven.pricedLoss 0 0
# shortage: slow.pricedLoss 0 0
version: 1
campaign: priced-routes
paths: 8
scenario:
  horizon: 4d
  tick: 1h
  instances:
    ethereum: {kind: proof-of-stake-chain}
    untested: {kind: optimistic-rollup, chain: ethereum, tvl: 500M USD, immutable: true}
    poor: {kind: optimistic-rollup, chain: ethereum, tvl: 300M USD, immutable: true, window: 1d, airgap: 12h}
    provers: {kind: prover-fleet, chain: ethereum}
    few: {kind: prover-fleet, chain: ethereum, provers: 10}
    proven: {kind: validity-rollup, chain: ethereum, prover: provers, tvl: 500M USD, immutable: true}
    slow: {kind: validity-rollup, chain: ethereum, prover: few, tvl: 500M USD, immutable: true}
  stress:
    - {at: 1h, attack: challenge-censorship, target: poor, budget: 500M USD, claim: 300M USD, defenderBudget: 1k USD}
objectives:
  untested: {report: untested.pricedLoss}
  poor: {report: poor.pricedLoss}
  proven: {report: proven.pricedLoss}
  slow: {report: slow.pricedLoss}
