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
        stage: [build, docs, lint, readme, test, bits, smoke]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@c2fa09f4bde5ebb9d1777cf28262a3eb3db3ced7 # v5.2.0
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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@c2fa09f4bde5ebb9d1777cf28262a3eb3db3ced7 # v5.2.0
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
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@c2fa09f4bde5ebb9d1777cf28262a3eb3db3ced7 # v5.2.0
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
