# To be copied to .github/workflows/lockstep.yml: docs/guides/ci.md explains it.
name: Lockstep

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read
  checks: write # for the reporter

concurrency:
  group: lockstep-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # Ubuntu otherwise forbids the throwaway view in which Lockstep runs your commands.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci

      - name: What failed before, and fresh seeds
        if: github.event_name != 'schedule'
        run: docs/examples/gate.sh commit
        env:
          # Of a pull request its own commit, not the merge with a branch that moves on.
          COMMIT: ${{ github.event.pull_request.head.sha || github.sha }}

      - name: The night's campaign
        if: github.event_name == 'schedule'
        run: docs/examples/gate.sh night
        env:
          NIGHT_TIME: 45m

      - name: Traces, reports and shrunk scenarios
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: lockstep-${{ github.run_id }}-${{ github.run_attempt }}
          path: results
          if-no-files-found: error
          retention-days: 30

      - name: Each property as a test
        if: always()
        uses: mikepenz/action-junit-report@v6
        with:
          report_paths: results/junit/*.xml
          require_tests: true
          # A pull request from a fork may not create a check.
          annotate_only: ${{ github.event.pull_request.head.repo.fork == true }}
