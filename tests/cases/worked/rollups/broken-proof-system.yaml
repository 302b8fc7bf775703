# What does a forged proof cost at worst, if the only proof system loses all its security for four hours?
# The first guess succeeds, so it costs less than a cent. The later repair does not change the lowest cost.
# shortage: fleet.forgeryCost 0 0.01
version: 1
campaign: broken-proof-system
paths: 8
scenario:
  horizon: 12h
  tick: 1h
  stressTick: 1h
  instances:
    fleet: {kind: prover-fleet, breakRate: 0 /yr}
  stress:
    - {at: 2h, shock: cryptanalysis, prover: fleet, bits: 256, for: 4h}
objectives:
  answer: minimise fleet.forgeryCost.mean
