name: CI
on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' }}

jobs:
  quick:
    name: npm test on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # The runners have Chrome.
      - run: npm test

  style:
    name: lint, format, imports and dead code
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run lint
      - run: node tools/test.mjs format
      - run: npm run boundaries
      - run: npm run deadcode

  # These run every case of the three test suites.
  full:
    name: full tier, ${{ matrix.suite }} ${{ matrix.shard }}
    if: github.event_name == 'pull_request' || github.ref == 'refs/heads/main'
    strategy:
      fail-fast: false
      matrix:
        suite: [unit, e2e]
        shard: [1/3, 2/3, 3/3]
        include:
          - suite: browsers
            shard: 1/1
    runs-on: ubuntu-24.04
    # Debian as root, where the tests install etcd, Go and the browsers that they are written against.
    container:
      image: node:26-bookworm
      # tools/signals.test.ts makes process namespaces, and Chromium needs more shared memory than a container's default.
      options: --init --privileged --shm-size=2g
    timeout-minutes: 30
    env:
      FULL: '1'
      # Firefox doesn't start as root in a home folder that belongs to another user.
      HOME: /root
    steps:
      - uses: actions/checkout@v6
      # The checkout belongs to the runner's user, and some tests call git.
      - run: git config --global --add safe.directory '*'
      # The tests of the command `lab` install a second Go with it.
      - uses: mamba-org/setup-micromamba@v2
        if: matrix.suite == 'unit'
      - run: npm run ${{ matrix.suite }} -- --shard=${{ matrix.shard }}
      - name: Upload the screenshots of failed tests
        if: failure() && matrix.suite != 'unit'
        uses: actions/upload-artifact@v7
        with:
          name: failures-${{ matrix.suite }}-${{ strategy.job-index }}
          path: node_modules/.cache/raft-playground/e2e-results
          include-hidden-files: true

  pages:
    if: github.ref == 'refs/heads/main'
    needs: [quick, style, full]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    concurrency: pages
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deploy
        uses: actions/deploy-pages@v5
