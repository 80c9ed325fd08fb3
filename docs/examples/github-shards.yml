# To be copied to .github/workflows/lockstep-night.yml: docs/guides/many-machines.md explains it.
name: Lockstep at night

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  part:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # Ubuntu otherwise forbids the throwaway view in which Lockstep runs your commands.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci

      - name: A part of the campaign
        # Each night tries other seeds, and all of its machines divide the same range.
        run: |
          first=$((GITHUB_RUN_NUMBER * 1000000))
          npx --no-install lockstep --system ./lockstep/tickets.ts --seeds "$first..$((first + 159999))" --shard "$SHARD"
        env:
          SHARD: ${{ matrix.part }}/${{ strategy.job-total }}

      - name: A part of each gate
        if: ${{ !cancelled() }}
        run: npx vitest run lockstep
        env:
          LOCKSTEP_SHARD: ${{ matrix.part }}/${{ strategy.job-total }}
          LOCKSTEP_GATE_SEED: ${{ github.run_number }}000000
          LOCKSTEP_GATE_RUNS: 16000

      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: part-${{ matrix.part }}
          path: reports/out
          retention-days: 3

  merge:
    needs: part
    # Also when a part has found a failure.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # Ubuntu otherwise forbids the throwaway view in which Lockstep runs your commands.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          merge-multiple: true
          path: reports/out

      - name: What one machine would have said
        run: npx --no-install lockstep merge reports/out --report --junit reports/out/results.xml

      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: lockstep
          path: reports/out
          retention-days: 30
