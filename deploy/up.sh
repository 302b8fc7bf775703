#!/usr/bin/env bash
# Starts the cluster defined in docker-compose.yml. First creates the Redis password, an operator token and an empty
# connections file in deploy/secrets, unless they already exist. Only the owner of that folder can access it.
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
  # Build the CLI now if necessary, so that build output does not end up in the tokens file.
  ./scenariogrid version >&2
  ./scenariogrid token new --name operator --role operator > "$secrets/operator.token" 2> "$secrets/tokens/tokens"
fi
if [ ! -e "$secrets/connections" ]; then
  echo "# The RPC endpoints and webhook targets of monitors. See docs/operations.md." > "$secrets/connections"
fi
# The containers run as other users and must be able to read these files.
chmod 444 "$secrets/redis-password"
chmod 644 "$secrets/tokens/tokens" "$secrets/connections"
docker compose build
docker compose up -d --wait

port() { docker compose port "$1" 8080; }
echo "The cluster is up. To use it from here:"
echo "  export SCENARIOGRID_CLUSTER=http://$(port silo-1),http://$(port silo-2),http://$(port silo-3)"
echo "  export SCENARIOGRID_TOKEN_FILE=$PWD/$secrets/operator.token"
