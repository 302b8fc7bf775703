# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
version: 1
campaign: bridge
draft: true                           # Delete this line when the values are your own.
description: >-
  How much can a bridge lose if its signers' keys are stolen together, and which outflow limit and upgrade owner contain
  that loss? A tight limit delays honest withdrawals. No limit binds the owner, who can remove it.
paths: 256
scenario:
  horizon: 30d
  tick: 4h
  instances:
    bridge:
      kind: multisig-bridge
      tvl: 300M USD                   # REPLACE: the balance of the escrow contracts
      signers: 19                     # REPLACE: the size of the signer set, such as getOwners() of a Safe
      threshold: 13                   # REPLACE: the signatures required, such as getThreshold() of a Safe
      largestOrganisation: 3          # REPLACE: the most keys that one operator holds, from your list of signers
      keysPerOrganisation: 1          # the keys that each other operator holds
      correlation: 100 %              # A breach takes all keys of its operator.
      keyCompromise: 0.1 /yr          # breaches of each operator
      keyRotation: 4 /yr              # replacements of a breached operator's keys
      availability: 95 %              # the share of time that a signer is online
      outflow: 1M USD/d               # REPLACE: the mean withdrawals, or use 'init bridge --transfers FILE'
      inflow: 1M USD/d                # Equal flows keep the balance level.
      limit: token-bucket             # The contract applies this limit. A lost quorum bypasses a governor.
      detectionTime: 3h               # REPLACE: the mean time to notice a theft, from your drills (Ronin: 6 days)
      council: owner                  # Without this line, the signers own the contracts and can remove the limit.
    owner:
      kind: security-council          # also for a plain Safe. Add largestOrganisation if one operator has several keys.
      signers: 7                      # REPLACE: the keys of the proxy's admin, which must not be the signers' keys
      keyCompromise: 0.1 /yr          # thefts of each key. The annual loss depends strongly on this rate.
      upgradeDelay: 0s                # REPLACE: the delay of the fastest upgrade, including emergency upgrades
      missProbability: 100 %          # With a delay, lower this chance that nobody stops an upgrade only on evidence.
  stress:                             # honest withdrawals; the limits on losses need no simulated theft
    # REPLACE: the multiple is your busiest day over your mean day. Four recorded flows had 2, 12, 20 and 23.
    - {name: rush, at: 10d, shock: bridge-run, bridge: bridge, multiple: 20, for: 1d}
current:
  bridge.bucketCapacity: 300M USD     # REPLACE: the most that can leave at once, which is tvl without a limit
  bridge.bucketRate: 10M USD/d        # REPLACE: the rate at which the limit refills, above the mean withdrawals
  owner.threshold: 2                  # REPLACE: the signatures that an upgrade requires
sweep:                                # REPLACE: the alternatives to compare
  bridge.bucketCapacity: [5M USD, 20M USD, 300M USD]
  bridge.bucketRate: [5M USD/d, 10M USD/d]
  owner.threshold: [2, 4]
uncertainties:                        # stress cases, in which the limits must hold too
  owner.keyCompromise: [0.2 /yr]
labels:
  bridge.bucketCapacity: Outflow limit
  bridge.bucketRate: Refill
  owner.threshold: Signatures for an upgrade
objectives:                           # These are only reported. The cost is that of the whole horizon.
  wait: {report: bridge.delayMax.p90}
  cost: {report: bridge.livenessCost.p50}
limits:                               # The smallest change that meets them is recommended.
  - bridge.annualLoss < 9M USD        # REPLACE: the expected loss a year that your policy tolerates, here 3 % of tvl
  - bridge.quorumLoss < 30M USD       # REPLACE: the loss to stolen signers' keys that you could cover, here 10 % of tvl
  - bridge.delayMax.p90 < 12h         # REPLACE: the longest wait that your service level allows
  - bridge.refillUsed.p90 < 100 %     # Above this, even a large bucket runs dry if such months repeat.
  - bridge.downtime.p90 < 4h
  - owner.fixTime.mean < 3d           # REPLACE: the time within which an urgent fix must take effect
