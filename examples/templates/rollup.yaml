# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
# For a validity rollup, start from: scenariogrid init rollup-proof
version: 1
campaign: rollup
draft: true                           # Delete this line when the values are your own.
description: >-
  Do the challenge window and the watchers of an optimistic rollup stop a false claim, and what do bugs and stolen
  upgrade keys cost a year? The attacker can exhaust the defenders' bonds, bribe block builders to censor challenges, or
  hope that every watcher is absent.
paths: 512
scenario:
  horizon: 21d                        # longer than twice the longest window, plus the airgap
  tick: 30m
  stressTick: 15m
  instances:
    eth: {kind: gbm-market, spot: 3000 USD}
    ethereum: {kind: proof-of-stake-chain, market: eth}
    rollup:
      kind: optimistic-rollup
      chain: ethereum
      tvl: 1500M USD                  # REPLACE: the canonically bridged value, from the rollup's page on l2beat.com
      bond: 7M USD                    # REPLACE: the bond for a state root, under "State validation" on that page
      airgap: 12h                     # REPLACE: the execution delay after a dispute, from the same section
      watcherPresence: 90 %           # REPLACE: the probability that a watcher runs at all in a window, not its uptime
      detectionTime: 6h
      stallTime: 10m
      council: owner
    owner:
      kind: security-council
      signers: 12                     # REPLACE: the keys that can upgrade the contracts, under "Permissions"
      threshold: 9                    # REPLACE: the signatures that an upgrade requires
      availability: 90 %              # the share of time that a signer can be reached; an absence lasts a week
      upgradeDelay: 0s                # REPLACE: the delay of the fastest upgrade, including emergency upgrades
      missProbability: 100 %          # REPLACE: the share of thefts that it fails to freeze; lower it only on evidence
  stress:
    - name: false-claim
      at: 1d
      attack: challenge-censorship
      target: rollup
      claim: 1500M USD                # REPLACE: the same value as tvl
      budget: 500M USD                # REPLACE: the most that you assume an attacker would spend
      defenderBudget: 100M USD        # REPLACE: the funds that your watchers have for bonds and priority fees
current:
  rollup.window: 7d                   # REPLACE: the challenge period, under "State validation"
  rollup.watchers: 1                  # REPLACE: the independent operators that run a funded challenger
sweep:                                # the alternatives to compare
  rollup.window: [3.5d, 7d]
  rollup.watchers: [1, 3, 5]
uncertainties:                        # stress cases, in which the limits must hold too
  rollup.detectionTime: [18h]
labels:
  rollup.window: Challenge window
objectives:                           # Neither decides, so the smallest change that passes is recommended.
  cost: {report: rollup.lockedCost.mean}  # over the horizon, unlike annualLoss
  delay: {report: rollup.withdrawalDelay.mean}
limits:
  - rollup.annualLoss < 45M USD       # REPLACE: the expected loss a year that your policy tolerates, here 3 % of tvl
  # This probability presumes that the false claim above is made. An annual rate also counts how rarely that happens.
  - rollup.fraudAccepted.prob < 2 %   # REPLACE: the probability of this attack's success that your policy tolerates
  # REPLACE both limits on the cost of a longer window, a higher threshold and a longer upgrade delay.
  - rollup.withdrawalDelay.mean < 10d # the wait for a withdrawal that your users tolerate
  - owner.fixTime.mean < 3d           # the time within which an urgent fix must take effect
  # Rules for risks outside the model, from Stage 1 of L2BEAT's framework. They show nothing about losses.
  - rollup.window >= 5d
  - owner.threshold >= 9              # 75 % of the 12 members
