#!/usr/bin/env bash
# Checks docker-compose.yml with Docker Compose, and checks that broken copies are rejected. It starts no container.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

require_programs "$work/tools" docker-compose:docker-compose=5.5.1

# check_copy EDIT: checks a copy of the file to which a sed script is applied.
check_copy() { sed "$1" docker-compose.yml | docker-compose --file - config --quiet; }

warnings=$(docker-compose --file docker-compose.yml config --quiet 2>&1) || fail "$warnings"
# Compose only warns of a variable without a value, and of an obsolete key.
[ -z "$warnings" ] || fail "$warnings"

expect_rejection pid_limit check_copy 's/pids_limit:/pid_limit:/'
expect_rejection 'undefined network' check_copy 's/networks: \[grid\]/networks: [missing]/'
expect_rejection 'undefined volume' check_copy 's/- silo-secrets:/- missing:/'
