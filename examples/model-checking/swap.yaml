version: 1
model: swap
description: >-
  Can party B take party A's coins in a cross-chain atomic swap while A receives nothing? A's lock expires at TA and B's
  at TB. Once the secret is revealed, a transaction that uses it is included within D steps.
constants: {TA: 4, TB: 3, D: 1}
variables:
  a: empty | locked | redeemed | refunded
  b: empty | locked | redeemed | refunded
  secret-is-out: false
  waited: 0..D
  time: 0..TA + 1
actions:
  lock-a: a = empty and b = empty and time < TA -> a = locked
  lock-b: a = locked and b = empty and time < TB -> b = locked
  redeem-b: b = locked and time < TB -> b = redeemed, secret-is-out = true
  redeem-a: a = locked and secret-is-out and time < TA -> a = redeemed
  refund-a: a = locked and time >= TA -> a = refunded
  refund-b: b = locked and time >= TB -> b = refunded
  pass-time: >-
    time <= TA and not (secret-is-out and a = locked and waited = D and time < TA) ->
    time = time + 1, waited = if(secret-is-out, min(waited + 1, D), waited)
invariants:
  atomic: not (b = redeemed and a = refunded)
