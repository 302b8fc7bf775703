version: 1
model: two-phase
description: Two-phase commit (Lamport). A transaction manager and n resource managers must all commit or all abort.
constants: {n: 3}
variables:
  rm[n]: working | prepared | committed | aborted
  tm: init | tm-committed | tm-aborted
  tm-prepared[n]: false
  sent-prepared[n]: false
  sent-commit: false
  sent-abort: false
actions:
  commit: "tm = init and all(r in 1..n: tm-prepared[r]) -> tm = tm-committed, sent-commit = true"
  abort: tm = init -> tm = tm-aborted, sent-abort = true
  receive-prepared(r in 1..n): tm = init and sent-prepared[r] -> tm-prepared[r] = true
  prepare(r in 1..n): rm[r] = working -> rm[r] = prepared, sent-prepared[r] = true
  choose-abort(r in 1..n): rm[r] = working -> rm[r] = aborted
  receive-commit(r in 1..n): sent-commit -> rm[r] = committed
  receive-abort(r in 1..n): sent-abort -> rm[r] = aborted
invariants:
  consistent: "not (any(r in 1..n: rm[r] = aborted) and any(r in 1..n: rm[r] = committed))"
