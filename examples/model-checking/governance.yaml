version: 1
model: governance
description: >-
  Can an attacker with borrowed votes execute a proposal before users have had EX steps to exit? VD is the voting delay,
  VP the voting period and TL the timelock. The attacker can buy BM votes and borrow M, and the quorum is Q. With SNAP =
  1, voting power is fixed when voting starts. With VETO = 1, guardians can cancel a queued proposal.
constants: {VD: 0, VP: 0, TL: 0, EX: 1, M: 5, BM: 2, Q: 4, SNAP: 0, VETO: 0}
variables:
  phase: idle | delay | voting | queued | executed | dead
  left: 0..max(VD, max(VP, TL))
  owned: 0..BM
  borrowed: false
  power: 0..BM
  passed: false
  notice: 0..EX
define:
  votes: if(SNAP = 1, power, owned + if(borrowed, M, 0))
  snapshot: if(SNAP = 1, owned, 0)
actions:
  buy: owned < BM and not borrowed -> owned = owned + 1
  borrow: not borrowed and M > 0 -> borrowed = true
  repay: borrowed -> borrowed = false
  propose: >-
    phase = idle and owned > 0 -> phase = if(VD = 0, voting, delay), left = if(VD = 0, VP, VD),
    power = if(VD = 0, snapshot, 0)
  vote: phase = voting and not passed and votes >= Q -> passed = true
  pass-time: >-
    not borrowed and left > 1 and (phase = delay or phase = voting or phase = queued) ->
    left = left - 1, notice = if(phase = queued, min(notice + 1, EX), notice)
  open-vote: not borrowed and left = 1 and phase = delay -> phase = voting, left = VP, power = snapshot
  close-vote: >-
    not borrowed and left = 1 and phase = voting -> phase = if(passed, queued, dead), left = if(passed, TL, 0)
  release: not borrowed and left = 1 and phase = queued -> left = 0, notice = min(notice + 1, EX)
  close-at-once: VP = 0 and phase = voting and passed -> phase = queued, left = TL
  veto: VETO = 1 and phase = queued and notice > 0 -> phase = dead, left = 0
  execute: phase = queued and left = 0 -> phase = executed
never-enabled:
  borrow: M = 0
  repay: M = 0
  pass-time: VD <= 1 and VP <= 1 and TL <= 1
  open-vote: VD = 0
  close-vote: VP = 0
  release: TL = 0
  close-at-once: VP > 0
  veto: VETO = 0
invariants:
  noticed: phase != executed or notice >= EX
replay:
  step: 1h
  actions:
    borrow: {attack: vote-buying, governance: dao, market: token, venue: exchange, budget: 60M USD}
  campaign:
    version: 1
    campaign: governance-replayed
    paths: 64
    scenario:
      horizon: 7d
      tick: 10m
      instances:
        token: {kind: gbm-market, spot: 48 USD, volatility: 80 %/yr}
        chain: {kind: proof-of-stake-chain}
        exchange: {kind: constant-product-venue, chain: chain, market: token, liquidity: 60M USD, liquiditySpeed: 0 /yr}
        dao: {kind: token-governance, votingDelay: 0s, votingPeriod: 1h, timelock: 0s, meanVotingTime: 1d, treasury: 24M USD,
              guardians: 8}
    limits: [dao.stolen.p90 < 1M USD]
