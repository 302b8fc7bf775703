# This template is not part of the kustomization, because applying it would overwrite the real secrets. Fill in a copy
# outside the repository, or create the secrets with kubectl as described in docs/operations.md.
apiVersion: v1
kind: Secret
metadata:
  name: redis-password
  namespace: scenariogrid
type: Opaque
stringData:
  # Redis does not start unless the password has at least 32 characters.
  redis-password: ""
---
apiVersion: v1
kind: Secret
metadata:
  name: tokens
  namespace: scenariogrid
type: Opaque
stringData:
  # One line per token, as printed by `scenariogrid token new`: name, role, SHA-256 of the token, expiry.
  tokens: ""
---
apiVersion: v1
kind: Secret
metadata:
  name: connections
  namespace: scenariogrid
type: Opaque
stringData:
  # The RPC endpoints and webhook targets of monitors, as described in docs/operations.md. It may be empty.
  connections: ""
---
apiVersion: v1
kind: Secret
metadata:
  name: certificate
  namespace: scenariogrid
type: Opaque
stringData:
  # The file of `scenariogrid silo --new-certificate`. It is binary, so give it in Base64 under data instead.
  cluster.pfx: ""
