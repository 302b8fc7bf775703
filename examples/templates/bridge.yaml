# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
version: 1
campaign: bridge
draft: true                           # Delete this line when the values are your own.
description: >-
  How many signatures should a bridge require? A low threshold lets an attacker steal enough keys, and a high one
  halts the bridge when signers are offline. The rates at which keys are stolen are assumed.
paths: 1024
scenario:
  horizon: 180d
  tick: 4h
  instances:
    bridge:
      kind: multisig-bridge
      signers: 19                     # REPLACE: the size of the signer set, such as getOwners() of a Safe
      largestOrganisation: 3          # REPLACE: the most keys that one operator holds, from your list of signers
      keysPerOrganisation: 1          # REPLACE: the keys that each other operator holds
      tvl: 300M USD                   # REPLACE: the balance of the escrow contracts
      availability: 95 %              # REPLACE: the share of time that a signer is online, from your monitoring
      inflow: 4M USD/d                # Equal flows keep the balance level.
      outflow: 4M USD/d
      correlation: 100 %              # A breach takes all keys of its operator.
      limit: none                     # If outflows are capped, write limit: governor and add dailyLimit.
      keyCompromise: 0.1 /yr          # breaches of each operator
      keyRotation: 4 /yr              # replacements of a breached operator's keys
  stress:
    - {name: key-theft, at: 30d, attack: bridge-key-compromise, target: bridge, addedBreachRate: 3 /yr, for: 90d,
       budget: 2M USD}
current:
  bridge.threshold: 9                 # REPLACE: the signatures required today, such as getThreshold() of a Safe
sweep:                                # REPLACE: the alternatives to compare, up to the number of signers
  bridge.threshold: [9, 12, 13, 14, 15, 16]
uncertainties:                        # stress cases, in which the limits must hold too
  bridge.keyCompromise: [0.2 /yr]
labels:
  bridge.threshold: Signatures required
objectives:                           # The loss is only reported, so the smallest change that passes is chosen.
  loss: {report: bridge.stolen.mean}
limits:
  - bridge.isExploited.prob < 2 %     # REPLACE: the risk of theft in 180 days that your risk policy tolerates
  - bridge.downtime.mean < 1d         # REPLACE: the downtime in 180 days that your service level allows
