# To be copied to .github/workflows/lockstep-check.yml: docs/your-code/check.md explains it.
name: Lockstep check

on: pull_request

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    services: &services
      postgres:
        image: postgres:17
        env:
          POSTGRES_PASSWORD: postgres
          POSTGRES_DB: test
        ports: ['5432:5432']
        options: --health-cmd "pg_isready -h 127.0.0.1" --health-interval 2s --health-retries 30
    env: &env
      DATABASE_URL: postgres://postgres:postgres@localhost:5432/test
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # Ubuntu otherwise forbids the throwaway view in which Lockstep runs your commands.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - run: npm run migrate --if-present
      - run: npx --no-install lockstep check --in-place --disposable --experiments 2000 -- npm test
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: lockstep-check
          path: reports/out/check

  # A check ignores whether the tests pass, so they also run by themselves, on a database of their own.
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    services: *services
    env: *env
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run migrate --if-present
      - run: npm test
