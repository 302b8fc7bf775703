# The silo image. Build it for the platform of the machines that will run it, which is linux/amd64 or linux/arm64:
#   docker build --platform linux/amd64 -f deploy/Dockerfile -t scenariogrid/silo:0.2.0 .
# The build stage cross-compiles for the target architecture. Only its published files go into the final image.
FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:11.0-resolute AS build
ARG TARGETARCH
ENV DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
WORKDIR /source

# Copy the project and lock files first, so that packages are restored again only when these files change.
COPY global.json Directory.Build.props Directory.Packages.props .editorconfig ./
COPY src/ScenarioGrid.Kernel/ScenarioGrid.Kernel.csproj src/ScenarioGrid.Kernel/packages.lock.json src/ScenarioGrid.Kernel/
COPY src/ScenarioGrid.Models/ScenarioGrid.Models.csproj src/ScenarioGrid.Models/packages.lock.json src/ScenarioGrid.Models/
COPY src/ScenarioGrid.Engine/ScenarioGrid.Engine.csproj src/ScenarioGrid.Engine/packages.lock.json src/ScenarioGrid.Engine/
COPY src/ScenarioGrid.Analysis/ScenarioGrid.Analysis.csproj src/ScenarioGrid.Analysis/packages.lock.json src/ScenarioGrid.Analysis/
COPY src/ScenarioGrid.Runs/ScenarioGrid.Runs.csproj src/ScenarioGrid.Runs/packages.lock.json src/ScenarioGrid.Runs/
COPY src/ScenarioGrid.Reporting/ScenarioGrid.Reporting.csproj src/ScenarioGrid.Reporting/packages.lock.json src/ScenarioGrid.Reporting/
COPY src/ScenarioGrid.Client/ScenarioGrid.Client.csproj src/ScenarioGrid.Client/packages.lock.json src/ScenarioGrid.Client/
COPY src/ScenarioGrid.Grains/ScenarioGrid.Grains.csproj src/ScenarioGrid.Grains/packages.lock.json src/ScenarioGrid.Grains/
COPY src/ScenarioGrid.Starters/ScenarioGrid.Starters.csproj src/ScenarioGrid.Starters/packages.lock.json src/ScenarioGrid.Starters/
COPY src/ScenarioGrid.Import/ScenarioGrid.Import.csproj src/ScenarioGrid.Import/packages.lock.json src/ScenarioGrid.Import/
COPY src/ScenarioGrid.Web/ScenarioGrid.Web.csproj src/ScenarioGrid.Web/packages.lock.json src/ScenarioGrid.Web/
COPY src/ScenarioGrid.Hosting/ScenarioGrid.Hosting.csproj src/ScenarioGrid.Hosting/packages.lock.json src/ScenarioGrid.Hosting/
COPY src/ScenarioGrid.Silo/ScenarioGrid.Silo.csproj src/ScenarioGrid.Silo/packages.lock.json src/ScenarioGrid.Silo/

# The lock files name no runtime identifier, so that an ordinary restore downloads no runtime packs. Locked mode needs a
# section for the target runtime. The sed command appends an empty one, which is enough because no package has
# runtime-specific dependencies.
RUN case "${TARGETARCH:-amd64}" in amd64) rid=linux-x64 ;; arm64) rid=linux-arm64 ;; *) exit 1 ;; esac \
    && echo "$rid" >rid \
    && sed -i 's|^  }$|, "net11.0/'"$rid"'": {} }|' src/*/packages.lock.json \
    && dotnet restore --locked-mode -r "$rid" -p:SelfContained=false -p:PublishReadyToRun=true src/ScenarioGrid.Silo

COPY src/ src/
# The project Web embeds the example campaigns.
COPY examples/ examples/
# The project Reporting embeds the definitions of terms.
COPY docs/glossary.md docs/
RUN dotnet publish --no-restore -c Release -r "$(cat rid)" --self-contained false -p:PublishReadyToRun=true \
    -o /app src/ScenarioGrid.Silo

# The chiseled base image has no shell and no package manager, and runs as a non-root user.
FROM mcr.microsoft.com/dotnet/aspnet:11.0-resolute-chiseled AS final
WORKDIR /app
COPY --from=build /app ./
# Disable the diagnostics socket in /tmp, so that other processes in the container cannot attach to the silo.
ENV DOTNET_EnableDiagnostics=0
# By default, .NET limits Vector<T> to 256 bits.
ENV DOTNET_MaxVectorTBitWidth=512
ENV DOTNET_PreferredVectorBitWidth=512
# By default, glibc keeps the freed memory of up to eight arenas per core of the node.
ENV MALLOC_ARENA_MAX=2
EXPOSE 8080 11111 30000
STOPSIGNAL SIGTERM
USER $APP_UID
ENTRYPOINT ["/app/ScenarioGrid.Silo"]
