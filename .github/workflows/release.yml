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
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@67a3573c9a986a3f9c594539f4ab511d57bb3ce9 # v4.3.1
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
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release
          path: artifacts/release
          compression-level: 0 # The files are already compressed.
          if-no-files-found: error
