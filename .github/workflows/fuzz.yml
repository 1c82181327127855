name: Nightly fuzzing
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  fuzz:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      SEEDS: 400000
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # Each run of the workflow takes the next block of seeds. Running it again repeats its block.
      - name: Fuzz
        run: |
          first=$((GITHUB_RUN_NUMBER * SEEDS))
          npm run --silent fuzz -- --seeds "$first..$((first + SEEDS - 1))" --shard ${{ matrix.shard }}/${{ strategy.job-total }} --out counterexamples
      - name: Upload the counterexamples as scenario files
        if: ${{ !success() }}
        uses: actions/upload-artifact@v7
        with:
          name: counterexamples-${{ matrix.shard }}
          path: counterexamples/*.json
          if-no-files-found: ignore
