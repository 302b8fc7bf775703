version: 1
model: die-hard
description: The Die Hard puzzle. Can exactly 4 gallons be measured with a 3-gallon jug and a 5-gallon jug?
variables:
  big: 0..5
  small: 0..3
actions:
  fill-small: true -> small = 3
  fill-big: true -> big = 5
  empty-small: true -> small = 0
  empty-big: true -> big = 0
  small-to-big: true -> big = min(big + small, 5), small = small - min(small, 5 - big)
  big-to-small: true -> small = min(big + small, 3), big = big - min(big, 3 - small)
goals:
  four: big = 4
