# How long does a council of three take to ship a fix?
# It notices the incident after five hours. If all are present and each signs in six hours on average, the first
# signature takes two hours and the second three more. With a delay of a day, the fix takes 34 hours.
# If all three must sign, and each is away half of the time for six days on average, the last to return decides. One,
# two or three are away with probabilities of 3/8, 3/8 and 1/8, and take 6, 9 or 11 days.
# That is seven days, or 173 hours in all.
# ordinary: majority.fixTime 122000 122800
# shortage: unanimous.fixTime 621000 624600
version: 1
campaign: council-fix-time
paths: 8
scenario:
  horizon: 1d
  tick: 6h
  instances:
    majority: {kind: security-council, signers: 3, threshold: 2, availability: 100 %, signingTime: 6h,
               upgradeDelay: 1d}
    unanimous: {kind: security-council, signers: 3, threshold: 3, availability: 50 %, outageTime: 6d, signingTime: 0s}
objectives:
  answer: minimise majority.fixTime.mean
