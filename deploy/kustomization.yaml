# kubectl apply -k deploy
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: scenariogrid
resources:
  - kubernetes/namespace.yaml
  - kubernetes/network.yaml
  - kubernetes/redis.yaml
  - kubernetes/silo.yaml
  - kubernetes/scaling.yaml
# docker-compose.yml mounts the same files.
configMapGenerator:
  - name: redis
    files:
      - redis/redis.conf
      - redis/start.sh
      - redis/health.sh
      - redis/users.acl
