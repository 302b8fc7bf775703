# What does each bridge lose in an average year, and what does a stolen quorum take?
# Each theft takes all 100M USD. Bugs occur at 2 % a year, and the multisig also loses its keys at 3 %. The network has
# 12M USD a day in transit for 7,200 + 960 s, or 1.133M, which it loses at 2 % a year.
# ordinary: multisig.annualLoss 4850000 5150000
# ordinary: optimistic.annualLoss 1940000 2060000
# ordinary: light.annualLoss 1940000 2060000
# ordinary: network.annualLoss 21990 23350
# ordinary: multisig.quorumLoss 97000000 103000000
version: 1
campaign: annual-loss-without-limits
paths: 8
scenario:
  horizon: 1d
  tick: 12h
  instances:
    ethereum: {kind: proof-of-stake-chain, participation: 100 %, demandDeviation: 0}
    eth: {kind: gbm-market}
    stake: {kind: validator-stake, market: eth, attackRate: 0 /yr, faultRate: 0 /yr}
    multisig: {kind: multisig-bridge, chain: ethereum, signers: 9, threshold: 5, availability: 100 %, signingTime: 1m,
               keyCompromise: 0 /yr, commonCause: 0.03 /yr, bugRate: 0.02 /yr, tvl: 100M USD, inflow: 0 USD/d,
               outflow: 0 USD/d, immutable: true}
    optimistic: {kind: optimistic-bridge, chain: ethereum, window: 2h, fraudRate: 0 /yr, griefRate: 0 /yr,
                 bugRate: 0.02 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d, immutable: true}
    light: {kind: light-client-bridge, chain: ethereum, stake: stake, headerInterval: 20m, executionDelay: 1h,
            bugRate: 0.02 /yr, tvl: 100M USD, inflow: 0 USD/d, outflow: 0 USD/d, immutable: true}
    network: {kind: liquidity-network-bridge, chain: ethereum, burst: 0, fee: 0 %, failureRate: 0.02 /yr,
              outflow: 12M USD/d}
objectives:
  multisig-annualloss: minimise multisig.annualLoss.mean
  optimistic-annualloss: minimise optimistic.annualLoss.mean
  light-annualloss: minimise light.annualLoss.mean
  network-annualloss: minimise network.annualLoss.mean
  multisig-quorumloss: minimise multisig.quorumLoss.mean
