# shellcheck shell=bash
# create_secrets FOLDER: creates an operator's token, and exports the settings with which silos and commands use it.
# curl sends it with: -H @FOLDER/header. The Orleans ports are open to other local users, as the Redis of a benchmark is.
create_secrets() {
  local folder=$1 token
  token=sg_$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')
  (umask 077
    echo "Authorization: Bearer $token" >"$folder/header"
    printf %s "$token" >"$folder/token"
    echo "local operator $(printf %s "$token" | sha256sum | cut -d' ' -f1) 2099-01-01T00:00:00Z" >"$folder/tokens")
  export SCENARIOGRID_TOKEN_FILE=$folder/token SCENARIOGRID_TOKENS_FILE=$folder/tokens SCENARIOGRID_PORTS_UNSAFE=true
  export SCENARIOGRID_REQUESTS_PER_SECOND=100000 SCENARIOGRID_SUBMITS_PER_MINUTE=100000
}
