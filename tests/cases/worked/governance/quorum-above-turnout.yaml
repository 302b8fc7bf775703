# Does a useful proposal reach the quorum?
# The turnout is lognormal, and Phi(ln(200 / 218.6) / 0.44) is 42 %.
# shortage: dao.quorumProbability 0.4 0.44
version: 1
campaign: quorum-above-turnout
seed: 1
paths: 8
scenario:
  horizon: 2d
  tick: 2h
  instances:
    dao: {kind: token-governance, votingDelay: 2d, timelock: 2d, honestVotes: 200M tokens, quorum: 218.6M tokens}
limits:
  - dao.quorumProbability.mean > 90 %
objectives:
  value: {report: dao.quorumProbability.mean}
