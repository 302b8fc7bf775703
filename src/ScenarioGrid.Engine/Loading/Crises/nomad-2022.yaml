id: B3
description: >-
  1 August 2022, 21:32 to 23:35 UTC: after an upgrade, the bridge accepted every message as proven, so anyone could copy
  the first theft. Losses were 190.7M USD, of which 152M went to 41 addresses. It is modelled as an exploited bug.
  The bridge's detectionTime and responseTime set its duration.
source: finanzasnews, securityaffair.
roles:
  bridge: bridge or rollup that holds the funds
stress:
  - {shock: bug-exploit, target: bridge}
