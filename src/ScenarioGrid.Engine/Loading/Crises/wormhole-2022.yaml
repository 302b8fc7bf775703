id: B2
description: >-
  2 February 2022: an attacker used a forged signature to mint 120,000 wETH (320 to 326M USD) and redeemed 93,750 within
  the hour. The owner of the bridge covered the shortfall within a day. The forgery is modelled as an exploited bug.
source: nairametrics, 42zero, coinsnacks.
roles:
  bridge: bridge or rollup that holds the funds
stress:
  - {shock: bug-exploit, target: bridge}
