#!/usr/bin/env bash
# Checks the GitHub workflows with actionlint and ShellCheck, and checks that broken copies are rejected. It runs none.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

require_programs "$work/tools" actionlint:actionlint=1.7.12 shellcheck:shellcheck=0.11.0

# check_copy EDIT: checks a copy of ci.yml to which a sed script is applied.
check_copy() { sed "$1" .github/workflows/ci.yml | actionlint -; }

actionlint .github/workflows/*.yml

expect_rejection 'unexpected key "timeout"' check_copy 's/timeout-minutes:/timeout:/'
expect_rejection 'property "missing" is not defined' check_copy 's/matrix\.stage/matrix.missing/'
# If actionlint does not find ShellCheck, it skips the scripts without a message.
expect_rejection SC2086 check_copy 's|run: \.ci/run .*|run: .ci/run $UNQUOTED|'
