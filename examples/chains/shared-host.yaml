# yaml-language-server: $schema=../scenariogrid.schema.json
version: 1
campaign: shared-host
description: >-
  Which services cause losses by sharing a host, and is a second host worth its cost? The price feeds, a bridge's
  signers and a rollup's sequencer all run at one cloud provider. The provider fails while prices fall. Later an
  attacker takes it over, publishes false prices and forges transfers.
seed: 20251020
paths: 256
scenario:
  horizon: 30d
  tick: 1h
  instances:
    eth: {kind: merton-jump-market, spot: 4000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    # Each host is a different provider. Regions of one provider often fail together, so they count as one host.
    cloud-a: {kind: shared-host}
    cloud-b: {kind: shared-host}
    cloud-c: {kind: shared-host}
    rollup: {kind: optimistic-rollup, chain: ethereum, host: cloud-a, airgap: 3.5d}
    pool: {kind: constant-product-venue, chain: rollup, market: eth, liquidity: 80M USD}
    feed: {kind: push-feed, chain: rollup, market: eth, host: cloud-a}
    second-feed: {kind: push-feed, chain: rollup, market: eth, host: cloud-a}
    third-feed: {kind: push-feed, chain: rollup, market: eth, host: cloud-c}
    two-feeds: {kind: composite-oracle, chain: rollup, market: eth, sources: [feed, second-feed], rule: liquity}
    three-feeds: {kind: composite-oracle, chain: rollup, market: eth, sources: [feed, second-feed, third-feed],
                  rule: median}
    vaults: {kind: cdp-lending, chain: rollup, oracle: feed, router: pool, debt: 80M USD, initialInsuranceFund: 1M USD,
      policy: top-up}
    bridge: {kind: multisig-bridge, chain: ethereum, market: eth, host: cloud-a, secondHost: cloud-a, tvl: 100M USD,
             limit: token-bucket, bucketRate: 200 USD/s, bucketCapacity: 20M USD, council: owner}
    owner: {kind: security-council, signers: 12, threshold: 9}
  stress:
    - {at: 5d, shock: price-jump, market: eth, size: -20 %, fall: 6h}
    - {name: outage, at: 5d, shock: pause, target: cloud-a, for: 15h}
    # The second provider is down only briefly, except in the stress case in which both fail together.
    - {name: joint-outage, at: 5d, shock: pause, target: cloud-b, for: 1h}
    - {name: takeover, at: 20d, shock: host-takeover, host: cloud-a, for: 4h}
    - {name: thieves, at: 15d, attack: stale-price-borrow, lending: vaults, venue: pool, chain: rollup, budget: 5M USD,
       speed: 2000 USD/s}
measures:
  loss: vaults.badDebt + bridge.stolen + bridge.runningCost
uncertainties:
  takeover.for: [12h]
  joint-outage.for: [15h]
  price-jump.size: [-30 %]
  # Liquity's rule accepts a false price that is this close to the last one.
  cloud-a.priceError: [0.5]
sweep:
  vaults.oracle: [feed, two-feeds, three-feeds]
  second-feed.host: [cloud-a, cloud-b]
  bridge.secondHost: [cloud-a, cloud-b]
current: {vaults.oracle: feed, second-feed.host: cloud-a, bridge.secondHost: cloud-a}
assumptions:
  pool.refillTime: [5m]
objectives:
  loss: minimise loss.mean
  downtime: {report: bridge.downtime.mean}
limits:
  - loss.p95 < 8M USD
  # This is 3 % of the value locked. A second host does not prevent stolen keys or bugs.
  - bridge.annualLoss < 3M USD
labels:
  vaults.oracle: Lender's oracle
  cloud-a.priceError: Log error of the false prices
  second-feed.host: Host of the second feed
  bridge.secondHost: Bridge's second host
