name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: [build, docs, readme, test, smoke]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@67a3573c9a986a3f9c594539f4ab511d57bb3ce9 # v4.3.1
        with:
          global-json-file: global.json
      - run: .ci/run ${{ matrix.stage }}

  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@67a3573c9a986a3f9c594539f4ab511d57bb3ce9 # v4.3.1
        with:
          global-json-file: global.json
      - name: Start Redis and three silos in containers
        run: |
          deploy/up.sh | tee "$RUNNER_TEMP/up.log"
          sed -n 's/^  export //p' "$RUNNER_TEMP/up.log" >>"$GITHUB_ENV"
      - name: Run a campaign
        timeout-minutes: 15
        run: |
          ./scenariogrid submit examples/lending/cap-increase.yaml --cluster "$SCENARIOGRID_CLUSTER"
          ./scenariogrid cluster status --cluster "$SCENARIOGRID_CLUSTER"
      - name: Print the logs of the containers
        if: ${{ failure() }}
        run: docker compose logs --no-color --tail 200
      - name: Stop the containers
        if: ${{ always() }}
        run: docker compose down --volumes

  portability:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    defaults:
      run:
        shell: pwsh
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@67a3573c9a986a3f9c594539f4ab511d57bb3ce9 # v4.3.1
        with:
          global-json-file: global.json
      - name: Build
        id: build
        run: dotnet build -c Release -p:RestoreLockedMode=true
      - name: Pack, install and use the tool
        run: ./tests/packages/installed-tool.ps1
      - name: Test the models
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build tests/ScenarioGrid.Models.Tests
      - name: Test the engine, storage and reports
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build tests/ScenarioGrid.Tests
      - name: Test the command line
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        run: dotnet test -c Release --no-build tests/ScenarioGrid.Cli.Tests
