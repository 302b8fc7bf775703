# A cluster on one machine: Redis and three silos. deploy/up.sh starts it, and makes what has to be there before:
#
#   deploy/secrets/redis-password   password of Redis, at least 32 characters
#   deploy/secrets/tokens/tokens    who may use the HTTP API: lines of `scenariogrid token new`
#
# Only the HTTP ports of the silos are published, and only to this machine. Redis and the ports of silos among themselves
# are on a network without a way out.
name: scenariogrid

x-silo-settings: &silo-settings
  SCENARIOGRID_REDIS: redis:6379
  SCENARIOGRID_REDIS_USER: scenariogrid
  SCENARIOGRID_REDIS_PASSWORD_FILE: /run/secrets/redis-password
  SCENARIOGRID_REDIS_TLS: "false"
  SCENARIOGRID_CLUSTER_ID: scenariogrid
  SCENARIOGRID_SERVICE_ID: scenariogrid
  SCENARIOGRID_SILO_PORT: "11111"
  SCENARIOGRID_GATEWAY_PORT: "30000"
  SCENARIOGRID_HTTP: http://0.0.0.0:8080
  SCENARIOGRID_TOKENS_FILE: /etc/scenariogrid/tokens
  # Names that users type, comma separated, when a proxy with TLS stands in front.
  SCENARIOGRID_HOSTS: ${SCENARIOGRID_HOSTS:-localhost}
  # The address or network from which that proxy connects.
  SCENARIOGRID_TRUSTED_PROXIES: ${SCENARIOGRID_TRUSTED_PROXIES:-}

x-confined: &confined
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  logging:
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

x-silo: &silo
  <<: *confined
  # Only silo-1 builds the image, because parallel builds of one tag collide. No registry has it, so it is never pulled.
  image: scenariogrid/silo:0.1.0
  pull_policy: never
  # The user of the image, by number so that nobody can rename it to root.
  user: "1654:1654"
  tmpfs: ["/tmp:mode=1777,size=64m,noexec,nosuid,nodev"]
  cpus: 2
  mem_limit: 1g
  memswap_limit: 1g
  pids_limit: 256
  secrets: [redis-password]
  # The folder and not the file: a file that an editor replaces would stay the old one in here.
  volumes: ["./deploy/secrets/tokens:/etc/scenariogrid:ro"]
  depends_on:
    redis: {condition: service_healthy}
  # Live means that the silo makes progress, not that a port answers; the image has no shell, so the program asks itself.
  healthcheck:
    test: [CMD, /app/ScenarioGrid.Silo, --health, "http://127.0.0.1:8080/health/live"]
    interval: 10s
    timeout: 5s
    retries: 3
    start_period: 60s
  # A silo finishes at most 10 s of work after SIGTERM; the rest is for releasing leases and leaving the cluster.
  stop_grace_period: 30s

services:
  redis:
    <<: *confined
    image: redis:7.2.11-alpine
    user: "999:1000"
    entrypoint: [sh, /etc/redis/start.sh, /run/secrets/redis-password, /data, /tmp]
    tmpfs: ["/tmp:mode=1777,size=1m,noexec,nosuid,nodev"]
    # Room for maxmemory of redis.conf twice: a rewrite of the append-only file may copy every page.
    cpus: 2
    mem_limit: 3g
    memswap_limit: 3g
    pids_limit: 64
    secrets: [redis-password]
    volumes:
      - ./deploy/redis:/etc/redis:ro
      - redis-data:/data
    networks: [grid]
    healthcheck:
      test: [CMD, sh, /etc/redis/health.sh, /run/secrets/redis-password, scenariogrid]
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
    # Two networks, so the address is named: silo and gateway ports are opened on the inner one only.
    environment:
      <<: *silo-settings
      SCENARIOGRID_ADDRESS: 10.84.30.11
    networks:
      grid: {ipv4_address: 10.84.30.11}
      front: {}
    ports: ["127.0.0.1:${SCENARIOGRID_PORT_1:-8080}:8080"]

  silo-2:
    <<: *silo
    environment:
      <<: *silo-settings
      SCENARIOGRID_ADDRESS: 10.84.30.12
    networks:
      grid: {ipv4_address: 10.84.30.12}
      front: {}
    ports: ["127.0.0.1:${SCENARIOGRID_PORT_2:-8081}:8080"]

  silo-3:
    <<: *silo
    environment:
      <<: *silo-settings
      SCENARIOGRID_ADDRESS: 10.84.30.13
    networks:
      grid: {ipv4_address: 10.84.30.13}
      front: {}
    ports: ["127.0.0.1:${SCENARIOGRID_PORT_3:-8082}:8080"]

networks:
  grid:
    internal: true
    ipam:
      config: [{subnet: 10.84.30.0/24, gateway: 10.84.30.1}]
  # A port can only be published from a network that is not internal; nothing but the silos' HTTP listens here.
  front: {}

secrets:
  redis-password:
    file: ./deploy/secrets/redis-password

volumes:
  redis-data: {}
