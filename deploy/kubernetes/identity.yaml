# Silos watch the pods of their cluster, so they detect a deleted pod immediately instead of waiting for probes to fail.
# The role grants the verbs that Orleans' Kubernetes hosting uses, on pods in this namespace only.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: silo
  namespace: scenariogrid
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: silo
  namespace: scenariogrid
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, delete, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: silo
  namespace: scenariogrid
subjects:
  - kind: ServiceAccount
    name: silo
    namespace: scenariogrid
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: silo
