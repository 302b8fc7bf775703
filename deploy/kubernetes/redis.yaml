apiVersion: v1
kind: Service
metadata:
  name: redis
  namespace: scenariogrid
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/part-of: scenariogrid}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: redis}
  ports:
    - {name: redis, port: 6379, targetPort: redis}
---
# A single Redis instance that syncs each write to disk before acknowledging it. A replica would not help, because a
# failover can lose acknowledged writes, which the job store reports as STORE_LOST.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: redis
  namespace: scenariogrid
  labels: {app.kubernetes.io/name: redis, app.kubernetes.io/part-of: scenariogrid}
spec:
  serviceName: redis
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: redis}
  template:
    metadata:
      labels: {app.kubernetes.io/name: redis, app.kubernetes.io/part-of: scenariogrid}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: redis
          image: redis:7.2.17-alpine
          command: [sh, /etc/redis/start.sh, /run/secrets/redis/redis-password, /data, /tmp]
          ports:
            - {name: redis, containerPort: 6379}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          # The memory is twice the maxmemory of redis.conf, because rewriting the append-only file may copy every page.
          resources:
            requests: {cpu: 500m, memory: 3Gi}
            limits: {cpu: "2", memory: 3Gi}
          # Loading a large append-only file takes minutes. The startup probe prevents a restart during that time.
          startupProbe:
            exec:
              command: [sh, /etc/redis/health.sh, /run/secrets/redis/redis-password, scenariogrid]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 120
          readinessProbe:
            exec:
              command: [sh, /etc/redis/health.sh, /run/secrets/redis/redis-password, scenariogrid]
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          livenessProbe:
            tcpSocket: {port: redis}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: configuration, mountPath: /etc/redis, readOnly: true}
            - {name: password, mountPath: /run/secrets/redis, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {medium: Memory, sizeLimit: 1Mi}
        - name: configuration
          configMap: {name: redis}
        - name: password
          secret: {secretName: redis-password, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
