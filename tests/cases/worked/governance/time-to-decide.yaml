# Does a useful proposal reach the quorum, and when is it executed?
# The turnout is lognormal around 600k votes. It nearly always exceeds 100k, so a decision takes 2 + 3 + 2 = 7 days. It
# exceeds 400k with probability Phi(ln(1.5) / 0.44) = 82.2 %.
# A quorum of 600k fails every other time. That takes two rounds of five days on average, and one timelock: 12 days.
# A sole delegate who takes three days on average votes in time with probability 63.2 %, and 63.2 % * 82.2 % = 51.9 %.
# ordinary: dao-low.decisionTime 604000 606000
# ordinary: dao-usual.quorumProbability 0.81 0.83
# shortage: dao-high.quorumProbability 0.49 0.51
# shortage: dao-high.decisionTime 1020000 1055000
# shortage: dao-slow.quorumProbability 0.505 0.535
version: 1
campaign: time-to-decide
paths: 8
scenario:
  horizon: 1d
  tick: 6h
  instances:
    dao-*: {kind: token-governance, honestVotes: 600k tokens, turnoutSpread: 0.44, votingPeriod: 3d, timelock: 2d}
    dao-low: {quorum: 100k tokens, votingDelay: 2d}
    dao-usual: {quorum: 400k tokens, votingDelay: 2d}
    dao-high: {quorum: 600k tokens, votingDelay: 2d}
    dao-slow: {quorum: 400k tokens, delegates: 1, meanVotingTime: 3d}
objectives:
  answer: minimise dao-low.decisionTime.mean
