version: 1
model: pool
description: >-
  Can a trader profit from rounding in an integer constant-product pool? Payouts round down, or up with UP = 1.
constants: {X: 6, Y: 6, MOST: 12, A: 3, UP: 0}
variables:
  x: 1..MOST = X
  y: 1..MOST = Y
define:
  paid(out, in, a): (out * a + if(UP = 1, in + a - 1, 0)) / (in + a)
actions:
  sell-x(a in 1..A): x + a <= MOST and paid(y, x, a) < y -> x = x + a, y = y - paid(y, x, a)
  sell-y(a in 1..A): y + a <= MOST and paid(x, y, a) < x -> y = y + a, x = x - paid(x, y, a)
invariants:
  kept: x * y >= X * Y
