#!/usr/bin/env bash
# Checks both versions on a copy of the sources. The engine version must follow the sources and not the compiler, and
# the package of a later commit must replace that of an earlier one.
# Requires "dotnet build -c Release", Git and jq.
set -euo pipefail
cd "$(dirname "$0")/../.."
root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
output=bin/Release/net11.0
other_compiler=5.9.0

first() { dotnet "$root/src/ScenarioGrid.Cli/$output/ScenarioGrid.Cli.dll" "$@"; }
second() { dotnet "$work/tool/ScenarioGrid.Cli.dll" "$@"; }
step() { echo "[${SECONDS}s] $*"; }
fail() { echo "FAIL $*" >&2; exit 1; }
quietly() { "$@" >"$work/output" 2>&1 || { cat "$work/output" >&2; fail "$*"; }; }

# rebuild PROJECT...: builds projects of the copy, and puts them into the second tool.
rebuild() {
  local project
  for project in "$@"; do
    quietly dotnet build "source/src/ScenarioGrid.$project" -c Release -p:NuGetAudit=false
    cp "source/src/ScenarioGrid.$project/$output/ScenarioGrid.$project.dll" tool/
  done
}

# pack_commit TIME: commits the copy and packs the engine with the kernel that it requires.
pack_commit() {
  git -C source add --all
  GIT_COMMITTER_DATE=$1 git -C source -c user.name=test -c user.email=test@example.invalid commit -qm test --allow-empty
  quietly dotnet pack source/src/ScenarioGrid.Kernel -c Release --no-build -o feed
  quietly dotnet pack source/src/ScenarioGrid.Engine -c Release --no-build -o feed
}

unset SCENARIOGRID_ANALYZE SCENARIOGRID_RUNS SCENARIOGRID_PLUGINS SCENARIOGRID_CLUSTER
mkdir "$work/source"
git ls-files --cached --others --exclude-standard -z src ./*.props global.json .editorconfig .gitignore LICENSE |
  tar --null --ignore-failed-read -cT - | tar -xC "$work/source"
cp -r "src/ScenarioGrid.Cli/$output" "$work/tool"
cd "$work"

step "a build with another compiler resumes and verifies a run"
compiler="<GlobalPackageReference Include=\"Microsoft.Net.Compilers.Toolset\" Version=\"$other_compiler\" />"
sed -i "s|</Project>|<ItemGroup>$compiler</ItemGroup>&|" source/Directory.Packages.props
rebuild Kernel Engine Models Analysis
quietly first run "$root/samples/Library/lending.yaml" --id lending
quietly second verify lending
quietly second resume lending --paths $((2 * $(jq .paths runs/lending/manifest.json)))

step "a later commit has a higher version, which its dependencies share"
git -C source init -q
pack_commit 2027-01-01T00:00:00Z
pack_commit 2027-01-01T00:00:01Z
release=$(sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p' source/Directory.Build.props)
mkdir program
cat >program/program.csproj <<XML
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
  <ItemGroup><PackageReference Include="ScenarioGrid.Engine" Version="${release%.*}.*" /></ItemGroup>
</Project>
XML
quietly dotnet restore program --packages packages -p:NuGetAudit=false -p:RestoreAdditionalProjectSources="$work/feed"
for package in engine kernel; do
  [ "$(ls "packages/scenariogrid.$package")" = "$release.31536001" ] || fail "the $package is not that of the later commit"
done

step "a changed constant changes the engine version"
model=$(grep -rlE 'const double \w+ = 0\.[0-9]+;' --include='*.cs' source/src/ScenarioGrid.Models | sort | sed -n 1p)
sed -i -E 's/(const double \w+ = 0\.[0-9]+);/\11;/' "$model"
rebuild Models
! second verify lending >output 2>&1 || fail "a changed model verified the run"
grep -q OTHER_VERSION output || fail "$(cat output)"
step "done"
