#!/usr/bin/env bash
# Builds the files of a release from the current commit, into artifacts/release. It publishes nothing.
# usage: deploy/release.sh TAG [TARGET...]
# TAG is "v" and the version in Directory.Build.props. It need not exist yet. Without targets, all are built.
#   linux-x64, linux-arm64, osx-x64, osx-arm64, win-x64, win-arm64
#              an archive of the command line that includes .NET
#   packages   the NuGet packages of the libraries and of the tool
#   python     the wheel and the source package of the Python client
#   image      the silo's image, if a Docker engine is running
# It requires Linux, Git, the .NET SDK, zip, and Python with setuptools and wheel.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

usage() { sed -n '2,/^set /s/^# //p' deploy/release.sh; }
step() { echo "[${SECONDS}s] $*"; }
fail() {
  echo "release.sh: $*" >&2
  exit 1
}

case ${1:-} in
  -h | --help) usage; exit ;;
  '') usage >&2; exit 64 ;;
esac
tag=$1
shift
[ $# -gt 0 ] || set -- packages python linux-x64 linux-arm64 osx-x64 osx-arm64 win-x64 win-arm64 image
runtimes=()
declare -A is_selected
for target in "$@"; do
  case $target in
    linux-x64 | linux-arm64 | osx-x64 | osx-arm64 | win-x64 | win-arm64) runtimes+=("$target") ;;
    packages | python | image) is_selected[$target]=yes ;;
    *) { echo "unknown target '$target'"; usage; } >&2; exit 64 ;;
  esac
done

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1
unset SCENARIOGRID_ANALYZE
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH
destination=$PWD/artifacts/release
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
out=$work/release

# quietly COMMAND...: prints the output of a command only if it fails.
quietly() { "$@" >"$work/output" 2>&1 </dev/null || { cat "$work/output" >&2; fail "this command failed: $*"; }; }

check_tag() {
  local python_version tagged
  version=$(git show HEAD:Directory.Build.props | sed -n 's|.*<Version>\(.*\)</Version>.*|\1|p')
  python_version=$(git show HEAD:python/pyproject.toml | sed -n 's/^version = "\(.*\)"$/\1/p')
  [ "$tag" = "v$version" ] || fail "the tag is $tag, but the version in Directory.Build.props requires v$version"
  [ "$python_version" = "$version" ] || fail "python/pyproject.toml has the version $python_version, not $version"
  if tagged=$(git rev-parse --quiet --verify "refs/tags/$tag^{commit}"); then
    [ "$tagged" = "$(git rev-parse HEAD)" ] || fail "the tag $tag names another commit. Check it out first."
  fi
  git diff --quiet HEAD || echo "Uncommitted changes are not part of the release." >&2
}

# Compiles the libraries once, for every archive and package.
compile() {
  step "compiling"
  {
    echo '<Solution>'
    find src -name '*.csproj' ! -name ScenarioGrid.Silo.csproj -printf '<Project Path="%p" />\n'
    echo '</Solution>'
  } >release.slnx
  quietly dotnet build release.slnx -c Release -p:RestoreLockedMode=true
}

build_packages() {
  step "packing the NuGet packages"
  # Without a build, the tool's package is the portable one, which works on every system.
  quietly dotnet pack release.slnx -c Release --no-build -o "$out" -p:CommitTime="$SOURCE_DATE_EPOCH"
}

build_python() {
  local python hook
  step "packing the Python client"
  # The modules of a Linux distribution are visible only to its own interpreter, which need not be first on the path.
  for python in python3 /usr/bin/python3 ''; do
    [ -n "$python" ] || fail "the Python package needs setuptools and wheel. Install both for python3."
    ! "$python" -c 'import setuptools, wheel' 2>/dev/null || break
  done
  cp LICENSE python/
  for hook in build_sdist build_wheel; do
    quietly env -C python "$python" -c "import sys, setuptools.build_meta as backend; backend.$hook(sys.argv[1])" "$out"
  done
}

# restore_for RUNTIME: restores the locked packages and the runtime packs. deploy/Dockerfile explains the edit.
restore_for() {
  sed -i -e '\|^, "net11.0/|s|.*|  }|' -e 's|^  }$|, "net11.0/'"$1"'": {} }|' src/*/packages.lock.json
  # With -r in place of the property, the restore would also include the runtime of this machine.
  quietly dotnet restore src/ScenarioGrid.Cli --locked-mode -p:RuntimeIdentifier="$1" -p:SelfContained=true \
    -p:PublishReadyToRun=true
}

# add_licences FOLDER: adds the licences of ScenarioGrid, of its dependencies and of the two .NET runtime packs.
add_licences() {
  local cache pack folder
  cp LICENSE THIRD-PARTY.md "$1"
  mkdir "$1/licences"
  cache=$(dotnet nuget locals global-packages --list --force-english-output | sed -n 's/^global-packages: //p')
  grep -oP '"runtimepack\.\K[^"/]+/[^"]+' "$1/ScenarioGrid.Cli.deps.json" | sort -u | while read -r pack; do
    folder=$1/licences/${pack%.Runtime.*}
    mkdir "$folder"
    find "$cache/${pack,,}" -maxdepth 1 \( -iname 'license*' -o -iname 'third-party-notices*' \) \
      -exec install -m 644 {} "$folder" \;
  done
}

build_archive() {
  local runtime=$1
  local name=scenariogrid-$version-$runtime
  local folder=$work/$name
  local extension=
  [[ $runtime != win-* ]] || extension=.exe

  step "building the archive for $runtime"
  restore_for "$runtime"
  # The archive is neither trimmed nor a single file, because plug-ins need the whole framework, and explain reads the
  # XML files beside the assemblies.
  quietly dotnet publish src/ScenarioGrid.Cli -c Release --no-restore -r "$runtime" --self-contained -o "$folder" \
    -p:BuildProjectReferences=false -p:PublishReadyToRun=true
  mv "$folder/ScenarioGrid.Cli$extension" "$folder/scenariogrid$extension"
  add_licences "$folder"

  chmod -R u=rwX,go=rX "$folder"
  if [[ $runtime == win-* ]]; then
    env -C "$work" zip -qrX "$out/$name.zip" "$name"
  else
    tar -czf "$out/$name.tar.gz" -C "$work" --sort=name --owner=0 --group=0 --numeric-owner "$name"
  fi
  rm -r "$folder"
}

build_image() {
  local image=scenariogrid/silo:$version
  local architecture
  step "building the image"
  # The build context is the commit, because the lock files in the working copy may have been edited by now.
  docker build -f deploy/Dockerfile -t "$image" - <"$work/source.tar"
  architecture=$(docker image inspect --format '{{.Architecture}}' "$image")
  docker save "$image" | gzip >"$out/scenariogrid-silo-$version-image-$architecture.tar.gz"
}

check_tag
[[ ${runtimes[*]} != *win-* ]] || command -v zip >/dev/null || fail "the archives for Windows need zip. Install it."

# Everything is built in a copy, so that the checkout and its lock files stay unchanged.
mkdir "$work/source" "$out"
git archive -o "$work/source.tar" HEAD
cd "$work/source"
tar -xf "$work/source.tar"

[ -z "${is_selected[python]:-}" ] || build_python
[ -z "${is_selected[packages]:-}${runtimes[*]}" ] || compile
[ -z "${is_selected[packages]:-}" ] || build_packages
for runtime in "${runtimes[@]}"; do
  build_archive "$runtime"
done
if [ -n "${is_selected[image]:-}" ]; then
  if docker info >/dev/null 2>&1; then
    build_image
  else
    echo "THE IMAGE WAS NOT BUILT, because no Docker engine is running." >&2
  fi
fi

cd "$out"
[ -n "$(ls)" ] || fail "nothing was built"
sha256sum -- * >"$work/SHA256SUMS"
mv "$work/SHA256SUMS" .
rm -rf "$destination"
mkdir -p "$destination"
mv -- * "$destination"
step "artifacts/release contains:"
ls -1sh "$destination"
