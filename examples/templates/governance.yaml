# yaml-language-server: $schema=../scenariogrid.schema.json
# Replace the values that are marked REPLACE. All others are assumptions, which you should review.
# To read the settings from the chain: scenariogrid import governor ADDRESS --token-price PRICE --value VALUE
version: 1
campaign: governance
draft: true                           # Delete this line when the values are your own.
description: >-
  Do the quorum and the timelock stop an attacker who buys votes to drain the treasury, and still let honest
  proposals pass in time?
paths: 512
scenario:
  horizon: 50d                        # longer than 30 days of buying, the vote and the longest timelock together
  tick: 2h
  stressTick: 1h
  instances:
    token:
      kind: gbm-market
      spot: 48 USD                    # REPLACE: the price of the governance token
      volatility: 80 %/yr
    venue:
      kind: constant-product-venue
      market: token
      liquidity: 60M USD              # REPLACE: 200 times the +2 % depth of all exchanges, from a market data site
      liquiditySpeed: 0 /yr
    dao:
      kind: token-governance
      treasury: 100M USD              # REPLACE: all that the timelock controls, with the DAO's own token at spot
      honestVotes: 600k tokens        # REPLACE: the votes against an attack; at most the median recent turnout
      turnoutSpread: 0.44             # REPLACE: the standard deviation of the log of recent turnouts
      votingDelay: 2d                 # REPLACE: votingDelay() of the governor, converted from blocks if necessary
      votingPeriod: 3d                # REPLACE: votingPeriod(), likewise
      guardians: 8                    # REPLACE: the signers of the Safe that can cancel a proposal, or 0
      vetoThreshold: 4                # REPLACE: getThreshold() of that Safe
      detectionTime: 2d
  stress:
    - name: buyer
      at: 1d
      attack: vote-buying
      governance: dao
      market: token
      venue: venue
      budget: 100M USD                # REPLACE: at least the value of the treasury
      dailyVolume: 1M tokens          # REPLACE: the tokens traded per day, from a market data site
      retainedShare: 80 %             # REPLACE: the treasury's sale proceeds over its value, or 100 % if unsure
      # bribe: 6 %                    # the assumed default: the price of a bribed vote, as a share of the token price
current:
  dao.quorum: 400k tokens             # REPLACE: quorum() or quorumVotes(), in whole tokens
  dao.timelock: 2d                    # REPLACE: getMinDelay() or delay() of the timelock
sweep:                                # REPLACE: the alternatives to compare
  dao.quorum: [400k tokens, 1M tokens]
  dao.timelock: [2d, 4d, 7d]
uncertainties:                        # stress cases, in which the limits must hold too
  dao.detectionTime: [3d]
objectives:
  speed: minimise dao.decisionTime.mean
limits:                               # REPLACE: what your risk policy tolerates
  - dao.isCaptured.prob < 2 %
  - dao.quorumProbability.mean > 75 % # Honest proposals must still reach the quorum.
  - dao.decisionTime.mean < 21d       # This includes votes that are repeated for lack of a quorum.
