#!/usr/bin/env bash
# build-images.sh CONTEXT FOLDER: builds deploy/Dockerfile with Buildah, for run-services.py.
#
# No registry is contacted. The base images are stand-ins, made of this machine's .NET, BusyBox and Redis. The root file
# system and the configuration of each image of docker-compose.yml are written to FOLDER/silo and FOLDER/redis.
# It requires root, buildah, busybox, jq and redis-server.
set -euo pipefail
context=$(realpath "${1:?usage: tests/deploy/build-images.sh CONTEXT FOLDER}")
mkdir -p "$2" && cd "$2"
dotnet=$(dirname "$(readlink -f "$(command -v dotnet)")")
packages=$(dotnet nuget locals global-packages --list --force-english-output | sed -n 's/^global-packages: //p')
libraries=/usr/lib/$(uname -m)-linux-gnu
buildah=(env BUILDAH_ISOLATION=chroot buildah --root "$PWD/storage" --runroot "$PWD/run" --storage-driver vfs)
mapfile -t bases < <(sed -nE 's/^FROM (--[^ ]+ )?([^ ]+).*/\2/p' "$context/deploy/Dockerfile")

# create_root FOLDER PROGRAM LIBRARY...: makes a root file system with only the shared libraries that these files need.
create_root() {
  mkdir -p "$1"/{bin,dev,etc,proc,run,sys,tmp} "$1$libraries"
  chmod 1777 "$1/tmp"
  ldd "${@:2}" | awk '$2 == "=>" && $3 ~ /^\// { print $3 }' | sort -u | xargs -I FILE cp -L FILE "$1$libraries"
  ldd "$2" | awk '$1 ~ /^\// { print $1 }' | xargs cp -L --parents -t "$1"
  printf 'root:x:0:0::/root:/bin/false\napp:x:1654:1654::/home/app:/bin/false\n' >"$1/etc/passwd"
}

create_dotnet_root() {
  create_root "$1" "$dotnet"/{dotnet,shared/Microsoft.NETCore.App/11*/libcoreclr.so} "$libraries/libssl.so.3" "${@:2}"
  cp -L "$libraries/libssl.so.3" "$1$libraries"
  mkdir -p "$1/usr/share/dotnet"
}

# commit FOLDER IMAGE OPTION...: turns a root file system into a base image.
commit() {
  local container
  container=$("${buildah[@]}" from scratch)
  cp -a "$1/." "$("${buildah[@]}" mount "$container")"
  "${buildah[@]}" config --env DOTNET_RUNNING_IN_CONTAINER=true --env DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true \
    "${@:3}" "$container"
  "${buildah[@]}" commit --quiet --rm "$container" "$2"
}

# The build has no network, so the cache must hold the packages, the ReadyToRun compiler and the runtime packs.
fill_package_cache() {
  mkdir packs
  cp "$context/global.json" packs
  echo '<Project Sdk="Microsoft.NET.Sdk.Web" />' >packs/packs.csproj
  dotnet restore packs --use-current-runtime -p:TargetFramework=net11.0 -p:PublishReadyToRun=true -p:NuGetAudit=false
  dotnet restore "$context/src/ScenarioGrid.Silo" --locked-mode
}

# The SDK and the packages are mounted during the build, because the vfs driver would copy them for each container.
create_sdk_image() {
  create_dotnet_root sdk /bin/{sh,sed,cat}
  cp -L /bin/{sh,sed,cat} sdk/bin
  mkdir -p sdk/root/.nuget/NuGet
  echo '<configuration><packageSources><clear /></packageSources></configuration>' >sdk/root/.nuget/NuGet/NuGet.Config
  commit sdk "${bases[0]}" --env PATH=/bin:/usr/share/dotnet --env HOME=/root --env NUGET_FALLBACK_PACKAGES=/packages \
    --env DOTNET_GENERATE_ASPNET_CERTIFICATE=false --env DOTNET_TieredPGO=0 --env MSBUILDDISABLENODEREUSE=1
}

# Like the chiseled image, this one has no shell, no ICU and no time zones.
create_runtime_image() {
  create_dotnet_root runtime
  cp -a "$dotnet"/{dotnet,host,shared} runtime/usr/share/dotnet
  install -d -o 1654 -g 1654 runtime/home/app
  commit runtime "${bases[1]}" --env APP_UID=1654 --env ASPNETCORE_HTTP_PORTS=8080 --env HOME=/home/app --user 1654
}

# Like Alpine Linux, this one has the tools of BusyBox.
create_redis_image() {
  local programs tool
  mapfile -t programs < <(type -P redis-server redis-cli busybox)
  create_root redis/root "${programs[@]}"
  cp -L "${programs[@]}" redis/root/bin
  for tool in $(busybox --list); do
    [ -e "redis/root/bin/$tool" ] || ln -s busybox "redis/root/bin/$tool"
  done
  install -d -o 999 -g 1000 redis/root/data
  echo '{"Env": ["PATH=/bin"], "WorkingDir": "/data"}' >redis/config.json
}

# The namespaces keep the build off the network, and end its compiler server.
build_silo_image() {
  unshare --net --pid --fork --mount-proc "${buildah[@]}" build --pull-never \
    --ulimit "nofile=$(ulimit -Hn):$(ulimit -Hn)" --ulimit nproc=4096:4096 \
    -v "$dotnet:/usr/share/dotnet:ro" -v "$packages:/packages:ro" -f "$context/deploy/Dockerfile" -t silo "$context"
  mkdir silo
  ln -s "$("${buildah[@]}" mount "$("${buildah[@]}" from --pull-never silo)")" silo/root
  "${buildah[@]}" inspect --type image silo | jq .OCIv1.config >silo/config.json
}

fill_package_cache
create_sdk_image
create_runtime_image
create_redis_image
build_silo_image
