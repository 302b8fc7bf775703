# How long is a bridge down if it needs all three signers, each of whom is online 90 % of the time?
# One is missing for 1 - 0.9^3 = 27.1 % of 20 days. One, two or three are missing with probabilities of 24.3 %, 2.7 %
# and 0.1 %, and the last returns after 4, 6 or 7.3 hours. The mean wait is 4,110 s, or 4,570 s if all must be online
# together. Finality adds 960 s. 80M USD wait that long at 0.1 % a day.
# shortage: bridge.downtime 440200 496400
# shortage: bridge.delay 4760 5960
# shortage: bridge.livenessCost 4410 5520
version: 1
campaign: absent-signers
paths: 128
scenario:
  horizon: 20d
  tick: 1h
  instances:
    bridge: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, signingTime: 0s,
             transferSize: 100 USD, capitalCost: 36.5 %/yr, signers: 3, threshold: 3, availability: 90 %,
             outageTime: 4h, outflow: 4M USD/d}
objectives:
  bridge-downtime: minimise bridge.downtime.mean
