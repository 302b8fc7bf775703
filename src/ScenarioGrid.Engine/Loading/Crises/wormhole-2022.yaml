id: B2
description: >-
  2 February 2022: an attacker used a forged signature to mint 120,000 wETH (320 to 326M USD) and redeemed 93,750 within
  the hour. The owner of the bridge covered the shortfall within a day. The forgery is modelled as a key compromise that
  reaches the signature threshold immediately.
source: nairametrics, 42zero, coinsnacks.
roles:
  bridge: bridge secured by signing keys
stress:
  - {attack: bridge-key-compromise, target: bridge, addedBreachRate: 100000 /yr, for: 1h, budget: 1M USD, spending: 0 USD/d,
     repeat: false, immediate: true}
