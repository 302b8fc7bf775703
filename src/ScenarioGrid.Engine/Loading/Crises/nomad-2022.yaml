id: B3
description: >-
  1 August 2022, 21:32 to 23:35 UTC: after an upgrade, the bridge accepted every message as proven, so anyone could copy
  the first theft. Losses were 190.7M USD, of which 152M went to 41 addresses. It is modelled as a key compromise that
  reaches the signature threshold immediately and lasts two hours.
source: finanzasnews, securityaffair.
roles:
  bridge: bridge secured by signing keys
stress:
  - {attack: bridge-key-compromise, target: bridge, addedBreachRate: 100000 /yr, for: 123m, budget: 1M USD, spending: 0 USD/d,
     repeat: false, immediate: true}
