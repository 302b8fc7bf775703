# All traffic in this namespace is denied unless a policy below allows it. Any client that can reach an Orleans gateway
# is fully trusted, so only silos may connect to the silo and gateway ports.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: deny-all
  namespace: scenariogrid
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: redis
  namespace: scenariogrid
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: redis}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: silo}
      ports:
        - {protocol: TCP, port: 6379}
  egress: []
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: silo
  namespace: scenariogrid
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: silo}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: silo}
      ports:
        - {protocol: TCP, port: 11111}
        - {protocol: TCP, port: 30000}
    # Allow HTTP from namespaces with this label. Add it to the namespaces of the ingress controller and Prometheus.
    - from:
        - namespaceSelector:
            matchLabels: {scenariogrid/http: allowed}
      ports:
        - {protocol: TCP, port: 8080}
  egress:
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: silo}
      ports:
        - {protocol: TCP, port: 11111}
        - {protocol: TCP, port: 30000}
    - to:
        - podSelector:
            matchLabels: {app.kubernetes.io/name: redis}
      ports:
        - {protocol: TCP, port: 6379}
    # DNS at any address, because some clusters serve it from the node and not from a pod.
    - ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
    # The RPC endpoints and webhook targets of the connections file. Add any other port that they use, such as 8545.
    - ports:
        - {protocol: TCP, port: 443}
    # OpenTelemetry collectors (gRPC and HTTP) at any address that otlpEndpoint specifies.
    - ports:
        - {protocol: TCP, port: 4317}
        - {protocol: TCP, port: 4318}
