#!/usr/bin/env bash
# up.sh: starts the cluster of docker-compose.yml. Secrets that are missing are made first, in deploy/secrets, which only
# its owner may enter: the password of Redis, and a token for whoever starts the cluster. Those that are there stay.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
secrets=deploy/secrets
mkdir -p "$secrets/tokens"
chmod 700 "$secrets"
chmod 755 "$secrets/tokens"
if [ ! -s "$secrets/redis-password" ]; then
  head -c 32 /dev/urandom | sha256sum | cut -c 1-64 > "$secrets/redis-password"
fi
if [ ! -s "$secrets/tokens/tokens" ]; then
  ./scenariogrid version >&2 # builds the console on first use, so that only the token's line is written below
  ./scenariogrid token new --name operator --role operator > "$secrets/operator.token" 2> "$secrets/tokens/tokens"
fi
# Containers read both as users of their own.
chmod 444 "$secrets/redis-password"
chmod 644 "$secrets/tokens/tokens"
docker compose build
docker compose up -d --wait

port() { docker compose port "$1" 8080; }
echo "The cluster is up. To use it from here:"
echo "  export SCENARIOGRID_CLUSTER=http://$(port silo-1),http://$(port silo-2),http://$(port silo-3)"
echo "  export SCENARIOGRID_TOKEN_FILE=$PWD/$secrets/operator.token"
