#!/usr/bin/env bash
# platforms.sh [FOLDER]: compares the archives for Windows x64 and Linux Arm64 with the one for Linux x64, bit for bit.
#
# FOLDER has the three archives of deploy/release.sh (default: artifacts/release). They run under Wine and QEMU, on
# Debian x64. The script requires the .NET SDK, micromamba, and these packages:
#   apt-get install --no-install-recommends jq unzip wine wine64 qemu-user libc6-arm64-cross libstdc++6-arm64-cross
set -euo pipefail
release=$(realpath "${1:-$(dirname "$0")/../../artifacts/release}")
cd "$(dirname "$0")/../.."
. tests/deploy/lib.sh
root=$PWD
for program in jq unzip qemu-aarch64 /usr/lib/wine/wine64 micromamba; do
  command -v "$program" >/dev/null || fail "$program is missing. The head of $0 lists what to install."
done
unset "${!SCENARIOGRID_@}"

work=$(mktemp -d)
# Without a UTF-8 locale, Wine cannot open paths with other characters than ASCII.
export WINEPREFIX=$work/prefix WINEDEBUG=-all LC_ALL=C.UTF-8 SCENARIOGRID_MAP=0
# Both emulators are slow to change the protection of memory, which .NET would do for each method that it compiles.
export DOTNET_EnableWriteXorExecute=0
trap '/usr/lib/wine/wineserver -k 2>/dev/null || true; rm -rf "$work"' EXIT

# Wine 10 clears half of each AVX-512 register when it interrupts a thread. The pipes keep Wine's background processes
# from holding this script's own streams.
wine() { env -u DOTNET_ROOT DOTNET_EnableAVX512=0 /usr/lib/wine/wine64 "$@" </dev/null 2> >(cat >&2) | cat; }
linux() { "$work"/*-linux-x64/scenariogrid "$@"; }
windows() { wine "$work"/*-win-x64/scenariogrid.exe "$@"; }
arm() {
  qemu-aarch64 -cpu neoverse-n1 -L /usr/aarch64-linux-gnu -E "LD_LIBRARY_PATH=$work/openssl/lib" \
    "$work"/*-linux-arm64/scenariogrid "$@"
}

compile_hook() {
  mkdir "$work/hook"
  cp "$root/global.json" "$root/tests/deploy/ExampleBits.cs" "$work/hook"
  cat >"$work/hook/ExampleBits.csproj" <<'PROJECT'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <TargetFramework>net11.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup><Reference Include="../*-linux-x64/ScenarioGrid.*.dll" Private="false" /></ItemGroup>
</Project>
PROJECT
  dotnet build "$work/hook" -v q -nologo -o "$work/hook/out"
}

# print_bits PLATFORM [DRIVE]: prints a line for each example.
print_bits() (
  cd "$root/examples"
  DOTNET_STARTUP_HOOKS=${2:-}$work/hook/out/ExampleBits.dll "$1"
)

expect_hash_of_linux() {
  local expected actual
  expected=$(jq -er .resultHash runs/linux/manifest.json)
  actual=$(jq -er .resultHash "runs/$1/manifest.json")
  [ "$actual" = "$expected" ] || fail "the run '$1' has the result hash $actual, but Linux has $expected"
  cmp runs/{linux,"$1"}/decision.bin || fail "the run '$1' has other evidence than Linux"
}

step "unpacking"
cd "$work"
tar -xzf "$release"/scenariogrid-*-linux-x64.tar.gz
tar -xzf "$release"/scenariogrid-*-linux-arm64.tar.gz
unzip -q "$release"/scenariogrid-*-win-x64.zip
compile_hook
micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$work/openssl" \
  --platform linux-aarch64 --no-deps openssl=3
WINEDLLOVERRIDES='mscoree=;mshtml=;winemenubuilder.exe=' wine wineboot --init >/dev/null 2>&1
wine winecfg -v win10

step "reduced runs of the examples"
print_bits linux >linux.bits
[ -s linux.bits ] || fail "no example was found"
print_bits arm >arm.bits &
emulation=$!
print_bits windows Z: | diff linux.bits - || fail "Windows has other bits than Linux"

step "the main example on Windows, alone and on a cluster"
mkdir "$work/Işık O'Neil" && cd "$work/Işık O'Neil"
windows init balance
linux run campaign.yaml --id linux >/dev/null
windows run campaign.yaml --id windows >/dev/null
expect_hash_of_linux windows
windows cluster up --silos 2
windows submit campaign.yaml --id clustered >/dev/null
windows cluster down
expect_hash_of_linux clustered

step "Arm64"
wait "$emulation"
diff "$work"/{linux,arm}.bits || fail "Arm64 has other bits than x64"
arm doctor
step "$(wc -l <"$work/linux.bits") examples have the same bits on all three platforms"
step "the main example has the result hash $(jq -r .resultHash runs/linux/manifest.json)"
