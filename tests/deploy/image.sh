#!/usr/bin/env bash
# image.sh [IMAGES]: builds the silo's image with Buildah, and runs the services of docker-compose.yml as a new user would.
#
# The services create their secrets. The test then runs campaigns, opens every page, restarts everything and finds the
# campaigns intact. IMAGES is a folder of build-images.sh to use in place of a new build. The test requires what that
# script does, and a Release build of this checkout, with which it compares the engine version and the results.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh
[ "$(id -u)" -eq 0 ] || fail "this test needs root"

export work
work=$(mktemp -d)
clean_up() {
  local code=$?
  [ "$code" -eq 0 ] || tail -n 30 "$work"/*.log >&2
  rm -rf "$work"
}
trap clean_up EXIT

# Changes code that determines no simulated value. Neither this, nor another folder or other build options, may change
# the engine version.
change_presentation() {
  local project
  echo 'body { margin: 1px; }' >>"$1/src/ScenarioGrid.Reporting/Html/Assets/report.css"
  for project in Reporting Web; do
    echo "namespace ScenarioGrid.$project; internal sealed class Added;" >"$1/src/ScenarioGrid.$project/Added.cs"
  done
}

# Docker Desktop shows every file of a Windows drive with the mode 0777.
step "copying the repository"
mkdir "$work/clone"
git -c safe.directory="$PWD" ls-files -z --cached --others --exclude-standard |
  tar -c --null --ignore-failed-read -T - | tar -x -C "$work/clone"
change_presentation "$work/clone"
chmod -R 777 "$work/clone/deploy"

if [ $# -gt 0 ]; then
  ln -s "$(realpath "$1")"/{silo,redis} "$work"
else
  step "building the images"
  tests/deploy/build-images.sh "$work/clone" "$work" >"$work/build.log" 2>&1
fi

require_programs "$work/tools" docker-compose:docker-compose=5.5.1
docker-compose --file "$work/clone/docker-compose.yml" config --format json >"$work/compose.json"

step "starting the services"
tests/deploy/run-services.py "$work" up tests/deploy/use-services.sh first
step "starting them again"
tests/deploy/run-services.py "$work" up tests/deploy/use-services.sh again
! grep -i 'unhandled exception' "$work"/silo-*.log || fail "a silo ended with an unhandled exception"
! grep -lFf <(cat "$work/token" "$work/volumes/redis-secrets/password") "$work"/*.log || fail "a log has a secret"
step "the campaigns, the secrets and the logins survived the restart"
