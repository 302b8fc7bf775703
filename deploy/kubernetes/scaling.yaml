# Silos are evicted one at a time, however many there are. At least four run, so draining a node never leaves fewer
# than three. With fewer, a single vote could declare a healthy silo dead.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: silo
  namespace: scenariogrid
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: silo}
---
# Scales on the ready and running tasks per worker, in every phase. The Prometheus adapter serves this metric to
# Kubernetes (deploy/prometheus/adapter.yaml). Without the adapter, the number of silos does not change.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: silo
  namespace: scenariogrid
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: silo
  minReplicas: 4
  maxReplicas: 32
  metrics:
    - type: External
      external:
        metric: {name: scenariogrid_task_load}
        # Tasks per worker. The time per task depends on the campaign. See "Sizing" in docs/operations.md.
        target: {type: AverageValue, averageValue: "4"}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 30
      policies:
        - {type: Pods, value: 4, periodSeconds: 30}
    scaleDown:
      stabilizationWindowSeconds: 600
      policies:
        - {type: Pods, value: 1, periodSeconds: 60}
