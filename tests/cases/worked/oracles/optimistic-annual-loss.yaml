# What do false prices cost in a year, if two are attempted and nobody censors the watchers?
# Each lender has 10M USD of cash. At three times the true price, the thief borrows it against collateral worth a third,
# and gains 6.67M. One watcher misses half the attempts, and two miss a quarter. The bond is too small to deter anyone.
# ordinary: watched.annualLoss 3266000 3400000
# shortage: neglected.annualLoss 6533000 6800000
version: 1
campaign: optimistic-annual-loss
paths: 8
scenario:
  horizon: 3h
  tick: 10m
  instances:
    eth: {kind: gbm-market, volatility: 0 %/yr}
    ethereum: {kind: proof-of-stake-chain}
    pool: {kind: constant-product-venue, market: eth}
    watched: {kind: optimistic-oracle, chain: ethereum, market: eth, watchers: 2, watcherPresence: 50 %,
              fraudRate: 2 /yr, detectionTime: 1s, disputeErrorProbability: 0, bond: 100 USD}
    neglected: {kind: optimistic-oracle, chain: ethereum, market: eth, watchers: 1, watcherPresence: 50 %,
                fraudRate: 2 /yr, detectionTime: 1s, disputeErrorProbability: 0, bond: 100 USD}
    first: {kind: cdp-lending, oracle: watched, router: pool, debt: 10M USD, initialUtilisation: 50 %}
    second: {kind: cdp-lending, oracle: neglected, router: pool, debt: 10M USD, initialUtilisation: 50 %}
objectives:
  watched: {report: watched.annualLoss}
  neglected: {report: neglected.annualLoss}
