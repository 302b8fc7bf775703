# Silos watch the pods of their cluster, so they detect a deleted pod immediately instead of waiting for probes to fail.
# The role only reads the pods of this namespace. With patch, a silo's token could replace the image of Redis.
#
# Orleans' Kubernetes hosting deletes pods only if DeleteDefunctSiloPods is set, which it is not. It patches its own pod
# only if the labels orleans/serviceId and orleans/clusterId differ from its ids, which silo.yaml takes from them.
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
    verbs: [get, list, watch]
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
