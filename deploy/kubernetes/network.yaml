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
    - to:
        - namespaceSelector:
            matchLabels: {kubernetes.io/metadata.name: kube-system}
      ports:
        - {protocol: UDP, port: 53}
        - {protocol: TCP, port: 53}
    # The Kubernetes API server, which cannot be matched by a selector. Port 443 also serves the RPC endpoints and
    # webhook targets of the connections file. Add a rule for any that use another port, such as a node on 8545.
    - ports:
        - {protocol: TCP, port: 443}
        - {protocol: TCP, port: 6443}
    # OpenTelemetry collectors (gRPC and HTTP) at any address that otlpEndpoint specifies.
    - ports:
        - {protocol: TCP, port: 4317}
        - {protocol: TCP, port: 4318}
