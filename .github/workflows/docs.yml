name: Documentation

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
  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - run: npm ci --prefix site
      - run: npm run --prefix site build
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: site
          path: artifacts/site
          if-no-files-found: error
      - name: Check all links, including external ones
        run: npm run --prefix site check-links -- --external

  commands:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@67a3573c9a986a3f9c594539f4ab511d57bb3ce9 # v4.3.1
        with:
          global-json-file: global.json
      - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends redis-server
      - run: dotnet build -c Release
      - name: Follow the pages that are too slow for .ci/nightly
        run: >-
          tests/packages/run.sh
          docs/how-to/analyse-in-pandas.md
          docs/how-to/contain-a-bridge-theft.md
          docs/how-to/choose-an-oracle.md
          docs/how-to/describe-your-own-system.md
          docs/how-to/list-a-collateral.md
          docs/how-to/run-on-a-cluster.md
          docs/how-to/size-a-fund.md
          docs/how-to/use-the-library.md
          docs/how-to/write-a-forum-post.md
