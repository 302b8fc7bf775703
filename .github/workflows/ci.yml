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
        stage: [build, docs, lint, readme, test, smoke]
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
          docker compose up --detach --wait
          (umask 077 && docker compose run --rm -T secrets token >"$RUNNER_TEMP/token")
      - name: Run a campaign
        timeout-minutes: 15
        env:
          SCENARIOGRID_CLUSTER: http://localhost:8080
          SCENARIOGRID_TOKEN_FILE: ${{ runner.temp }}/token
        run: |
          ./scenariogrid submit examples/whole-systems/balance.yaml
          ./scenariogrid cluster status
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
      - name: Run the README's main command
        run: dotnet run -c Release --project src/ScenarioGrid.Cli -- run examples/whole-systems/balance.yaml
      - name: Run the README's tests
        if: ${{ !cancelled() }}
        run: dotnet test -c Release
      - name: Start a cluster without Redis
        if: ${{ !cancelled() }}
        run: dotnet test -c Release --no-build tests/ScenarioGrid.Cli.Tests --filter GarnetClusterTests
      - name: Pack, install and use the tool
        if: ${{ !cancelled() }}
        run: ./tests/packages/installed-tool.ps1
