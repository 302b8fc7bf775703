# Builds the files of a release and keeps them as an artifact of the run. It publishes nothing.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@c2fa09f4bde5ebb9d1777cf28262a3eb3db3ced7 # v5.2.0
        with:
          global-json-file: global.json
      - run: |
          sudo apt-get update
          sudo apt-get install -y --no-install-recommends python3-setuptools python3-wheel redis-server
      - name: Build the archives, the packages and the image
        run: deploy/release.sh "$GITHUB_REF_NAME"
      - name: Require the image, which the script omits without Docker
        run: ls artifacts/release/scenariogrid-silo-*.tar.gz
      - name: Test the Linux archive without .NET
        run: |
          dotnet build -c Release -p:RestoreLockedMode=true src/ScenarioGrid.Cli
          dotnet build -c Release -p:RestoreLockedMode=true tests/ScenarioGrid.TestPlugin
          tests/deploy/archive.sh artifacts/release/scenariogrid-*-linux-x64.tar.gz
      - uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
        with:
          name: release
          path: artifacts/release
          compression-level: 0 # The files are already compressed.
          if-no-files-found: error
