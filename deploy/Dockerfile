# The silo: docker build -f deploy/Dockerfile -t scenariogrid/silo:0.1.0 .
# Built on the builder's own processor for the target's; nothing of the build stage but the published files goes on.
FROM --platform=$BUILDPLATFORM mcr.microsoft.com/dotnet/sdk:10.0-noble AS build
ARG TARGETARCH
ENV DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
WORKDIR /source

# Projects and lock files first: packages are restored again only when they change.
COPY global.json Directory.Build.props Directory.Packages.props .editorconfig ./
COPY src/ScenarioGrid.Models/ScenarioGrid.Models.csproj src/ScenarioGrid.Models/packages.lock.json src/ScenarioGrid.Models/
COPY src/ScenarioGrid/ScenarioGrid.csproj src/ScenarioGrid/packages.lock.json src/ScenarioGrid/
COPY src/ScenarioGrid.Grains/ScenarioGrid.Grains.csproj src/ScenarioGrid.Grains/packages.lock.json src/ScenarioGrid.Grains/
COPY src/ScenarioGrid.Silo/ScenarioGrid.Silo.csproj src/ScenarioGrid.Silo/packages.lock.json src/ScenarioGrid.Silo/
RUN dotnet restore --locked-mode -p:PublishReadyToRun=true src/ScenarioGrid.Silo

COPY src/ src/
# The editor and the reference pages embed the example campaigns.
COPY examples/ examples/
RUN case "${TARGETARCH:-amd64}" in amd64) rid=linux-x64 ;; arm64) rid=linux-arm64 ;; *) exit 1 ;; esac \
    && dotnet publish --no-restore -c Release -r "$rid" --self-contained false -p:PublishReadyToRun=true \
       -o /app src/ScenarioGrid.Silo

# Chiseled: no shell, no package manager, no root.
FROM mcr.microsoft.com/dotnet/aspnet:10.0-noble-chiseled AS final
WORKDIR /app
COPY --from=build /app ./
# No debugger's pipe in /tmp: nothing in the container may open the process.
ENV DOTNET_EnableDiagnostics=0
# .NET stops at vectors of 256 bits unless asked.
ENV DOTNET_MaxVectorTBitWidth=512
EXPOSE 8080 11111 30000
STOPSIGNAL SIGTERM
USER $APP_UID
ENTRYPOINT ["/app/ScenarioGrid.Silo"]
