id: B3
about: >-
  1 August 2022, 21:32 to 23:35 UTC: after an upgrade every message was taken as proven, and whoever copied the first
  theft could repeat it: 190.7M USD, 152M of it to 41 addresses. Modelled as a threshold that is met at once, for two
  hours.
source: finanzasnews, securityaffair.
roles:
  bridge: bridge that keys guard
stress:
  - {attack: bridge-key-compromise, target: bridge, effort: 100000 /yr, for: 123m, budget: 1M USD, spending: 0 USD/d}
