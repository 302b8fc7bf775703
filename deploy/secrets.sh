#!/bin/sh
# The service "secrets" of docker-compose.yml. It creates the secrets that are missing, and changes no others.
# usage: secrets.sh [token]
# With "token", it prints the operator's token, which it first replaces if it has expired or was revoked.
set -eu
password=/run/secrets/redis/password
tokens=/run/secrets/silo/tokens
connections=/run/secrets/silo/connections
operator=/run/secrets/silo/operator.token
valid_days=90

random() { head -c 32 /dev/urandom | sha256sum | cut -c 1-64; }
hash_token() { printf %s "$(cat "$operator")" | sha256sum | cut -c 1-64; }
format_time() { date -u -d "@$1" +%Y-%m-%dT%H:%M:%SZ; }

# write FILE MODE TEXT: replaces a file atomically. The containers run as other users, and only they mount the volumes.
write() {
  (umask 077 && printf '%s\n' "$3" >"$1.new")
  chmod "$2" "$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
}

create_token() {
  write "$operator" 600 "sg_$(random)"
  expiry=$(format_time $(($(date +%s) + valid_days * 86400)))
  write "$tokens" 644 "$(grep -s . "$tokens" || true; echo "operator operator $(hash_token) $expiry")"
}

is_token_valid() {
  [ -s "$operator" ] && awk -v hash="$(hash_token)" -v now="$(format_time "$(date +%s)")" \
    '$1 !~ /^#/ && $3 == hash && $4 > now { found = 1 } END { exit !found }' "$tokens"
}

case $* in
  '' | token) ;;
  *) echo "unknown argument '$*'. To print the token, run: docker compose run --rm -T secrets token" >&2; exit 64 ;;
esac

[ -s "$password" ] || write "$password" 644 "$(random)"
[ -e "$connections" ] || write "$connections" 644 "# The RPC endpoints and webhooks of monitors. See docs/operations.md."
[ -e "$tokens" ] || create_token

if [ $# -eq 0 ]; then
  echo "To print the operator's token, run: docker compose run --rm -T secrets token"
  exit
fi
if ! is_token_valid; then
  create_token
  # A silo reads the file again at most once a second.
  sleep 1
fi
cat "$operator"
