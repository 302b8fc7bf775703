# Half of the value is requested during a pause of 10 hours, and waits 5 hours on average. With 16 minutes for finality
# and signing, the mean is 2.77 hours.
# mean: b.delay 9500 10500
version: 1
campaign: mean-wait-in-a-pause
paths: 16
scenario:
  horizon: 20h
  tick: 5m
  instances:
    b: {kind: multisig-bridge, bugRate: 0 /yr, keyCompromise: 0 /yr, commonCause: 0 /yr, availability: 100 %, transferSize: 100 USD}
  stress:
    - {at: 5h, shock: pause, target: b, for: 10h}
