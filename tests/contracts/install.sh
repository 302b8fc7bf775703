#!/usr/bin/env bash
# Installs the packages of package-lock.json and compiles the contracts that are published as source.
# A second call does nothing unless the lock file or a source has changed. Requires Node.js 26 or later, and npm.
set -euo pipefail
cd "$(dirname "$0")"

if ! command -v node >/dev/null || ! command -v npm >/dev/null; then
  echo "tests/contracts/install.sh: Node.js or npm is missing. Install Node.js 26 or later." >&2
  exit 1
fi

installed=node_modules/.installed-lock.json
if ! cmp -s package-lock.json "$installed"; then
  npm ci --ignore-scripts
  cp package-lock.json "$installed"
fi
node compile.mjs
