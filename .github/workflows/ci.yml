name: CI

on:
  push:
  pull_request:
  schedule:
    - cron: '41 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # A push or a pull request runs the gate. The nightly and manual runs add each long job of `.ci/run --list`.
  plan:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      jobs: ${{ steps.list.outputs.jobs }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        run: |
          jobs='["gate"]'
          if [[ $GITHUB_EVENT_NAME =~ ^(schedule|workflow_dispatch)$ ]]; then jobs=$(.ci/run --list --json | jq -c '["gate"] + .long'); fi
          echo "jobs=$jobs" >>"$GITHUB_OUTPUT"
        shell: bash

  run:
    name: ${{ matrix.job }}
    needs: plan
    runs-on: ubuntu-latest
    timeout-minutes: ${{ matrix.job == 'installation' && 80 || 40 }}
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.plan.outputs.jobs) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: ${{ matrix.job == 'last-release' && '0' || '1' }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm

      - name: Permit throwaway views
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0

      - name: Install micromamba
        if: matrix.job != 'gate'
        run: |
          "$CONDA/bin/conda" create -y -q -p "$RUNNER_TEMP/mamba" --override-channels -c conda-forge micromamba
          echo "$RUNNER_TEMP/mamba/bin" >>"$GITHUB_PATH"

      - if: matrix.job == 'gate'
        run: .ci/run
      - if: matrix.job != 'gate'
        run: .ci/run install "$JOB"
        env:
          JOB: ${{ matrix.job }}

      - name: Keep logs, traces and reports
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.job }}-${{ github.run_attempt }}
          path: |
            build/ci/logs
            reports/out
          retention-days: 14

  # The README's two commands, on the other systems that laptops have.
  laptop:
    name: ${{ matrix.system }}
    runs-on: ${{ matrix.system }}
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run sim -- --seed 42
      - run: npm test
