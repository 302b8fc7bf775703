# Prerequisites of the fault cases. A case that cannot run fails with the reason. It is never skipped silently.

# A fault needs work in progress, so no run or silo may use what an earlier campaign has simulated.
export SCENARIOGRID_REUSE=0

# Installs any missing Debian packages.
require_tools() {
  local -A package=([ip]=iproute2 [nft]=nftables [redis-server]=redis-server [redis-cli]=redis-tools [curl]=curl
    [jq]=jq [faketime]=faketime [ping]=iputils-ping)
  local tool missing=()
  for tool in "${!package[@]}"; do command -v "$tool" >/dev/null || missing+=("${package[$tool]}"); done
  [ ${#missing[@]} -eq 0 ] && return 0
  [ "$(id -u)" -eq 0 ] || { abort "missing packages: ${missing[*]} (not root, so they cannot be installed)"; }
  apt-get update >/dev/null 2>&1
  DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "${missing[@]}" >/dev/null 2>&1 ||
    abort "could not install: ${missing[*]}"
}

require_namespaces() {
  [ "$(id -u)" -eq 0 ] || abort "root is required for network namespaces, cgroups and mounts"
  ip netns add "$net-try" 2>/dev/null || abort "network namespaces are not permitted here"
  ip netns delete "$net-try"
}

require_binaries() {
  local file
  for file in "$silo_dll" "$cli_dll"; do
    [ -e "$file" ] || abort "$file does not exist. Build it with: dotnet build -c Release"
  done
}

abort() { echo "FAIL $case_id: $*"; exit 1; }
