# A single-machine cluster of Redis and three silos, with its pages at http://localhost:8080. It needs only Docker:
#
#   docker compose up --detach --wait
#   docker compose run --rm -T secrets token    prints the token with which you log in
#
# Only the HTTP ports of the silos are published, and only on the loopback interface. Redis and the traffic between
# silos use an internal network with no external access.
name: scenariogrid

x-silo-settings: &silo-settings
  SCENARIOGRID_REDIS: redis:6379
  SCENARIOGRID_REDIS_USER: scenariogrid
  SCENARIOGRID_REDIS_PASSWORD_FILE: /run/secrets/redis/password
  SCENARIOGRID_REDIS_TLS: "false"
  SCENARIOGRID_CLUSTER_ID: scenariogrid
  SCENARIOGRID_SERVICE_ID: scenariogrid
  SCENARIOGRID_SILO_PORT: "11111"
  SCENARIOGRID_GATEWAY_PORT: "30000"
  SCENARIOGRID_CERTIFICATE_FILE: /run/secrets/certificate/cluster.pfx
  SCENARIOGRID_HTTP: http://0.0.0.0:8080
  SCENARIOGRID_TOKENS_FILE: /run/secrets/silo/tokens
  # Comma-separated host names that the HTTP server accepts. Set this when the silos are behind a TLS proxy.
  SCENARIOGRID_HOSTS: ${SCENARIOGRID_HOSTS:-localhost}
  # The address or network from which that proxy connects.
  SCENARIOGRID_TRUSTED_PROXIES: ${SCENARIOGRID_TRUSTED_PROXIES:-}
  SCENARIOGRID_CONNECTIONS_FILE: /run/secrets/silo/connections
  # The URL at which users open the pages, for links in alerts.
  SCENARIOGRID_PUBLIC_URL: ${SCENARIOGRID_PUBLIC_URL:-}

x-hardened: &hardened
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

x-silo: &silo
  <<: *hardened
  # Only silo-1 builds the image, because parallel builds of one tag collide. No registry has it, so it is never pulled.
  image: &silo-image scenariogrid/silo:0.2.0
  pull_policy: never
  # The image's non-root user. A numeric ID is used because a name could be mapped to root.
  user: "1654:1654"
  tmpfs: ["/tmp:mode=1777,size=64m,noexec,nosuid,nodev"]
  cpus: 2
  mem_limit: 1g
  memswap_limit: 1g
  pids_limit: 256
  volumes:
    - redis-secrets:/run/secrets/redis:ro
    - silo-secrets:/run/secrets/silo:ro
    - certificate:/run/secrets/certificate:ro
  depends_on:
    certificate: {condition: service_completed_successfully}
    redis: {condition: service_healthy}
  # The liveness endpoint checks that the silo is making progress. The image has no shell, so the silo executable sends
  # the request.
  healthcheck:
    test: [CMD, /app/ScenarioGrid.Silo, --health, "http://127.0.0.1:8080/health/live"]
    interval: 10s
    timeout: 5s
    retries: 3
    start_period: 60s
  # A silo keeps working for at most 10 s after SIGTERM. It uses the rest to release leases and leave the cluster.
  stop_grace_period: 30s

services:
  # Creates the missing secrets and exits. They are in volumes, whose file modes are the same on every host.
  secrets:
    <<: *hardened
    image: &redis-image redis:7.2.17-alpine
    restart: "no"
    # Root owns a new volume. It has no capabilities and no network here.
    user: "0:0"
    network_mode: none
    entrypoint: [sh, /etc/secrets.sh]
    working_dir: /run/secrets/silo
    # The image would create an anonymous volume for this folder.
    tmpfs: ["/data:size=1m,noexec,nosuid,nodev"]
    cpus: 1
    mem_limit: 64m
    memswap_limit: 64m
    pids_limit: 16
    # Docker would otherwise log the token that this service prints.
    logging: {driver: none}
    volumes:
      - ./deploy/secrets.sh:/etc/secrets.sh:ro
      - redis-secrets:/run/secrets/redis
      - silo-secrets:/run/secrets/silo

  # Creates the certificate of the silos if it is missing. Every user of a Linux host can reach the internal network.
  certificate:
    <<: *hardened
    image: *silo-image
    pull_policy: never
    restart: "no"
    user: "1654:1654"
    network_mode: none
    command: [--new-certificate, /home/app/cluster.pfx]
    tmpfs: ["/tmp:mode=1777,size=1m,noexec,nosuid,nodev"]
    cpus: 1
    mem_limit: 256m
    memswap_limit: 256m
    pids_limit: 64
    logging: {driver: none}
    # A new volume takes the owner of its mount point, and this folder of the image belongs to the silos' user.
    volumes:
      - certificate:/home/app

  redis:
    <<: *hardened
    image: *redis-image
    user: "999:1000"
    entrypoint: [sh, /etc/redis/start.sh, /run/secrets/redis/password, /data, /tmp]
    tmpfs: ["/tmp:mode=1777,size=1m,noexec,nosuid,nodev"]
    # The memory is twice the maxmemory of redis.conf, because rewriting the append-only file may copy every page.
    cpus: 2
    mem_limit: 3g
    memswap_limit: 3g
    pids_limit: 64
    volumes:
      - ./deploy/redis:/etc/redis:ro
      - redis-data:/data
      - redis-secrets:/run/secrets/redis:ro
    networks: [grid]
    depends_on:
      secrets: {condition: service_completed_successfully}
    healthcheck:
      test: [CMD, sh, /etc/redis/health.sh, /run/secrets/redis/password, scenariogrid]
      interval: 5s
      timeout: 5s
      retries: 6
      start_period: 120s
    stop_grace_period: 60s

  silo-1:
    <<: *silo
    build:
      context: .
      dockerfile: deploy/Dockerfile
    # Each silo is on two networks. Setting the address binds the silo and gateway ports to the internal one only.
    environment:
      <<: *silo-settings
      SCENARIOGRID_ADDRESS: 10.84.30.11
    networks:
      grid: {ipv4_address: 10.84.30.11}
      front: {}
    ports: ["127.0.0.1:${SILO_PORT_1:-8080}:8080"]

  silo-2:
    <<: *silo
    environment:
      <<: *silo-settings
      SCENARIOGRID_ADDRESS: 10.84.30.12
    networks:
      grid: {ipv4_address: 10.84.30.12}
      front: {}
    ports: ["127.0.0.1:${SILO_PORT_2:-8081}:8080"]

  silo-3:
    <<: *silo
    environment:
      <<: *silo-settings
      SCENARIOGRID_ADDRESS: 10.84.30.13
    networks:
      grid: {ipv4_address: 10.84.30.13}
      front: {}
    ports: ["127.0.0.1:${SILO_PORT_3:-8082}:8080"]

networks:
  grid:
    internal: true
    ipam:
      config: [{subnet: 10.84.30.0/24, gateway: 10.84.30.1}]
  # Ports cannot be published from an internal network. Only the silos' HTTP servers listen on this one. Silos also
  # reach RPC endpoints and webhook targets through it.
  front: {}

volumes:
  certificate: {}
  redis-data: {}
  redis-secrets: {}
  silo-secrets: {}
