# Silos find each other through Redis and never call the API server, so their account has no role and no token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: silo
  namespace: scenariogrid
automountServiceAccountToken: false
---
apiVersion: v1
kind: Service
metadata:
  name: scenariogrid
  namespace: scenariogrid
  labels: {app.kubernetes.io/name: silo, app.kubernetes.io/part-of: scenariogrid}
spec:
  type: ClusterIP
  selector: {app.kubernetes.io/name: silo}
  ports:
    - {name: http, port: 80, targetPort: http}
---
# The replica count is omitted so that reapplying this file does not override the autoscaler.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: silo
  namespace: scenariogrid
  labels: {app.kubernetes.io/name: silo, app.kubernetes.io/part-of: scenariogrid}
spec:
  # Replace one silo at a time, and stop the old one only when the new one is ready. With fewer than three silos, a
  # single vote could declare a healthy silo dead.
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  minReadySeconds: 15
  selector:
    matchLabels: {app.kubernetes.io/name: silo}
  template:
    metadata:
      labels:
        app.kubernetes.io/name: silo
        app.kubernetes.io/part-of: scenariogrid
    spec:
      serviceAccountName: silo
      automountServiceAccountToken: false
      enableServiceLinks: false
      # A silo keeps working for at most 10 s after SIGTERM. It uses the rest to hand tasks back and leave the cluster.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app.kubernetes.io/name: silo}
      containers:
        - name: silo
          # A placeholder that can never be pulled. Build and push the image as described in docs/operations.md.
          image: registry.invalid/scenariogrid/silo:0.2.0
          ports:
            - {name: http, containerPort: 8080}
            - {name: silo, containerPort: 11111}
            - {name: gateway, containerPort: 30000}
          env:
            # The patterns of keys in deploy/redis/users.acl contain both ids.
            - {name: SCENARIOGRID_SERVICE_ID, value: scenariogrid}
            - {name: SCENARIOGRID_CLUSTER_ID, value: scenariogrid}
            - {name: SCENARIOGRID_SILO_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: SCENARIOGRID_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: SCENARIOGRID_SILO_PORT, value: "11111"}
            - {name: SCENARIOGRID_GATEWAY_PORT, value: "30000"}
            - {name: SCENARIOGRID_CERTIFICATE_FILE, value: /run/secrets/certificate/cluster.pfx}
            - {name: SCENARIOGRID_HTTP, value: "http://0.0.0.0:8080"}
            # Comma-separated host names that the HTTP server accepts: the service's names and any Ingress host.
            - name: SCENARIOGRID_HOSTS
              value: >-
                scenariogrid,
                scenariogrid.scenariogrid,
                scenariogrid.scenariogrid.svc,
                scenariogrid.scenariogrid.svc.cluster.local
            # Addresses or networks of the ingress controller, comma separated, such as 10.244.0.0/16.
            - {name: SCENARIOGRID_TRUSTED_PROXIES, value: ""}
            - {name: SCENARIOGRID_TOKENS_FILE, value: /etc/scenariogrid/tokens}
            - {name: SCENARIOGRID_REDIS, value: "redis:6379"}
            - {name: SCENARIOGRID_REDIS_USER, value: scenariogrid}
            - {name: SCENARIOGRID_REDIS_PASSWORD_FILE, value: /run/secrets/redis/redis-password}
            - {name: SCENARIOGRID_REDIS_TLS, value: "false"}
            - {name: SCENARIOGRID_CONNECTIONS_FILE, value: /run/secrets/monitoring/connections}
            # The URL at which users open the pages, for links in alerts.
            - {name: SCENARIOGRID_PUBLIC_URL, value: ""}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          resources:
            requests: {cpu: "2", memory: 1Gi}
            limits: {cpu: "2", memory: 1Gi}
          startupProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /health/live, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: password, mountPath: /run/secrets/redis, readOnly: true}
            - {name: certificate, mountPath: /run/secrets/certificate, readOnly: true}
            - {name: connections, mountPath: /run/secrets/monitoring, readOnly: true}
            # Mount the folder, because a subPath mount is not updated when the secret changes. Deleting a line from the
            # secret must revoke that token.
            - {name: tokens, mountPath: /etc/scenariogrid, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 64Mi}
        - name: password
          secret: {secretName: redis-password, defaultMode: 0440}
        - name: certificate
          secret: {secretName: certificate, defaultMode: 0440}
        - name: connections
          secret: {secretName: connections, defaultMode: 0440}
        - name: tokens
          secret: {secretName: tokens, defaultMode: 0440}
