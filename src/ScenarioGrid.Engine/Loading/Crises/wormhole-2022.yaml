id: B2
about: >-
  2 February 2022: a forged signature minted 120,000 wETH, 93,750 of which were redeemed within the hour, 320 to 326M
  USD; the hole was filled by its owner within a day. A forged signature is a threshold that is met at once.
source: nairametrics, 42zero, coinsnacks.
roles:
  bridge: bridge that keys guard
stress:
  - {attack: bridge-key-compromise, target: bridge, effort: 100000 /yr, for: 1h, budget: 1M USD, spending: 0 USD/d}
